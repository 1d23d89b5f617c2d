<Document><BkToCstmrDbtCdtNtfctn><Ntfctn>
<Ntry><Amt Ccy="EUR">325.50</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><ValDt><DtTm>2026-03-02T10:00:00Z</DtTm></ValDt>
<NtryDtls><TxDtls><Amt Ccy="EUR">125.50</Amt></TxDtls><TxDtls><Amt Ccy="EUR">200.00</Amt></TxDtls></NtryDtls></Ntry>
</Ntfctn></BkToCstmrDbtCdtNtfctn></Document>
