import { Copy } from "../parts/buttons";

export function Secret({ secret }: { secret: string }) {
  return <p><strong>Copy the secret now. It cannot be shown again.</strong> <code class="secret">{secret}</code> <Copy text={secret}>Copy secret</Copy></p>;
}
