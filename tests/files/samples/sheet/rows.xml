<row r="2"><c r="A2" t="s"><v>0</v></c><c r="C2" t="inlineStr"><is><t>amount</t></is></c><c t="inlineStr"><is><t>reference</t></is></c></row>
<row r="3"><c r="A3" s="1"><v>46083</v></c><c r="C3"><v>1234.5600000000001</v></c><c s="2"><v>12</v></c></row>
<row r="5"><c r="A5" s="1"><v>46084.5</v></c><c r="C5"><f>1+0.5</f><v>1.5</v></c></row>
<row r="6"><c r="A6" s="1"><v>46085</v></c><c r="C6"><f>C3</f></c></row>
