import { amountText, type AmountStyle, type Minor, plainAmount } from "../words/amounts";

export function Amount({ of, asset, ...style }: { of: Minor; asset: string } & AmountStyle) {
  return (
    <data class="amount" value={plainAmount(of, asset)}>
      {amountText(of, asset, style)}
    </data>
  );
}

/** An amount that is copied alone arrives as `1500.00`. */
export function copyAmountsPlainly(): void {
  document.addEventListener("copy", (event) => {
    const selection = getSelection();
    const amount = selection?.anchorNode?.parentElement?.closest<HTMLDataElement>("data.amount");
    const copied = selection?.toString().trim();
    if (!amount || !copied || (copied !== amount.textContent && copied !== amount.textContent.split("\u00a0")[0])) return;
    event.clipboardData?.setData("text/plain", amount.value);
    event.preventDefault();
  });
}
