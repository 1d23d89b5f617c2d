#!/usr/bin/env python3
"""Runs the commands of the README, the concepts, the guides and the operating pages, and compares their output with the page. See manual_pages.py.

setup_test.py follows the operating pages that need servers, kubernetes_test.py the page for Kubernetes, and `ops/drill alerts` the runbook.

usage: manual_test.py [Class.test...], as unittest
"""
import itertools
import re
import unittest

from client_programs import GO_SETTINGS, JACKSON
from manual_pages import BIN, ROOT, RUNNERS, code_of, commands_for, new_checkout, run, steps_of
from servers import section

TUTORIALS = [ROOT / "docs/guides" / name for name in ("wallet.md", "marketplace.md", "card-payments.md")]


def shell(commands):
    return f"\n```sh\n{commands}\n```\n"


def only_block(page, language):
    (block,) = re.findall(rf"^```{language}\n(.*?)^```$", page, re.S | re.M)
    return block


class Manual(unittest.TestCase):
    def follow(self, *texts, checkout=None):
        output, differences = run("".join(texts), checkout)
        self.assertEqual(differences, [], output)
        return output

    def check(self, page):
        return self.follow(page.read_text(encoding="utf-8"))

    def check_all(self, pages):
        with_commands = [page for page in sorted(pages) if steps_of(page.read_text(encoding="utf-8"))]
        self.assertTrue(with_commands)
        for page in with_commands:
            with self.subTest(page.name):
                self.check(page)

    def test_readme(self):
        page = (ROOT / "README.md").read_text(encoding="utf-8")
        for runner in RUNNERS.values():
            self.assertIn(f"`{runner} FILE`", page)
        page = re.sub(r"^```(python|ts)\n.*?^```$", lambda block: commands_for(block[0], block[1]), page, flags=re.S | re.M)
        output = self.follow(page, checkout=self.enterContext(new_checkout(with_npm_packages=True)))
        survivor, lost = re.search(r"^dc(\d) took over from dc(\d)$", output, re.M).groups()
        self.assertNotEqual(survivor, lost)
        self.assertRegex(output, rf"https://127\.0\.0\.1:710{lost} +NO")

    def test_tutorials(self):
        self.check_all(TUTORIALS)

    def test_python_and_typescript_of_tutorials_and_guides(self):
        """A page's first `sh` block is for all languages. The code takes the place of the other blocks."""
        pages = {path.name: path.read_text(encoding="utf-8") for path in sorted(ROOT.glob("docs/guides/*.md"))}
        pages = {name: page for name, page in pages.items() if code_of(page, "python")[0]}
        self.assertLessEqual({path.name for path in TUTORIALS}, pages.keys())
        checkout = self.enterContext(new_checkout(with_npm_packages=True))
        self.follow(shell("ops/up"), checkout=checkout)
        for (name, page), language in itertools.product(pages.items(), RUNNERS):
            with self.subTest(name, language=language):
                self.follow(re.search(r"^```sh\n.*?^```$", page, re.S | re.M)[0], commands_for(page, language), checkout=checkout)

    def test_concepts(self):
        self.check_all(ROOT.glob("docs/concepts/*.md"))

    def test_task_guides(self):
        self.check_all(set(ROOT.glob("docs/guides/*.md")) - set(TUTORIALS)
                       | {ROOT / "docs/reference/proof-formats.md", ROOT / "docs/reference/usage.md"})

    def test_archive_page(self):
        self.check(ROOT / "docs/operating/archive.md")

    def test_clients_are_built_as_the_guide_says(self):
        """The `bash` blocks need the real build tools, an installed library and npm's cache. The C++ example pays 1.00."""
        page = (ROOT / "docs/guides/clients.md").read_text(encoding="utf-8")
        page = page.replace("```bash", "```sh").replace("npm install PATH/", "npm install $PWD/")
        before = f"""```sh
rm tools/cmake && hash -r
mkdir api tests && cp {ROOT}/api/openapi.yaml api && ln -s {ROOT}/tests/npm tests/npm
cmake --install {BIN.parent} --prefix installed
export CMAKE_PREFIX_PATH=$PWD/installed npm_config_offline=true
echo '{{}}' > package.json
```
"""
        after = """```sh
node --input-type=module --eval 'import { Client } from "paxledger"; console.log(typeof Client)'
#> function
ledgerctl account statement hello-alice | grep -c 'hello-bank  *1\\.00 '
#> 1
```
"""
        self.follow(before, page, after)

    def test_the_go_and_java_of_the_clients_guide_pay(self):
        page = (ROOT / "docs/guides/clients.md").read_text(encoding="utf-8")
        install = re.search(r"`(go mod edit [^`]*)`", page)[1].replace("CHECKOUT", "$PWD/..")
        classes = ":".join([".", *JACKSON])
        self.follow(section("guides/clients.md", "Install"), shell(f"""mkdir go && cd go && go mod init project
export {" ".join(f"{name}={value}" for name, value in GO_SETTINGS.items())}
cat >main.go <<'END'
package main
import ("context"; "errors"; "fmt"; "paxledger")
func main() {{
ctx := context.Background()
{only_block(page, "go")}}}
END
{install}
go run .
#> posted 1050
cd .. && cat >Pay.java <<'END'
import io.paxledger.*;
import io.paxledger.model.*;
class Pay {{ public static void main(String[] arguments) {{
{only_block(page, "java")}}} }}
END
javac -cp {classes} -d . Pay.java $(find clients/java/src -name '*.java')
java -cp {classes} Pay
#> posted 1050"""))

    def test_suspending_and_deleting(self):
        self.check(ROOT / "docs/operating/tenants.md")

    def test_operating_tasks(self):
        settings = section("operating/settings.md", "Change a cluster setting")
        self.follow(shell("source ops/dev-shell.sh\nledgerctl ledger create shop"),
                    shell("ledgerctl keys create payments --scopes payer --key-file payments.key"),
                    (ROOT / "docs/operating/sizing.md").read_text(encoding="utf-8"),
                    settings.replace("--why", "--at-once --why"),  # as the page advises for a cluster with little traffic
                    section("operating/overload.md", "Quotas"),
                    section("operating/monitoring.md", "Prometheus and Grafana"),
                    section("operating/key-rotation.md", "Rotate an API key"),
                    section("operating/key-rotation.md", "Rotate an API key in the configuration file"),
                    section("operating/cluster-changes.md", "Cordon a node"),
                    section("operating/cluster-changes.md", "Rebalance by load"),
                    shell("ledgerctl cluster history | grep -oE 'request.timeout_ms|quota.per_second|node.rest' | sort -u | xargs\n"
                          "#> node.rest quota.per_second request.timeout_ms"))

    def test_backup_page(self):
        """Also the commands of the restore page that read a backup. The running cluster takes the place of the restored one."""
        backup = (ROOT / "docs/operating/backup.md").read_text(encoding="utf-8")
        first_copy, service, later = re.split(r"(?=^5\. Run the writer as a service|^## Monitor the backup)", backup, flags=re.M)
        self.assertIn("systemctl", service)  # the page says to skip this step on one machine
        key, first_copy = first_copy.split("A new key can take 2 seconds to reach all nodes.")
        text = "".join([
            shell("source ops/dev-shell.sh\nmkdir /mnt/backup && ln -s var/dev paxledger-setup"), key,
            shell("""point=$(date -u +%FT%T.%6NZ)
ledgerctl transfer create --id later-1 --debit hello-alice --credit hello-bank --amount 1.00
ledgerctl keys create later-key --scopes reader --key-file later.key
for port in 7101 7102 7103; do
  until key=$(cat backup-api.key) api https://127.0.0.1:$port/v1/access/self --fail &>/dev/null; do sleep 0.1; done
done"""),
            first_copy,
            shell("""until [[ $(ledgerctl backup status --from $store --json | jq -r '.. | .restorable_until? | strings') > $point ]]; do
  sleep 2; ledgerctl backup run --to $store --recipient backup.pub --once
done"""),
            later,
            section("operating/restore.md", "Repeat what came after the restore point").replace("Z\n  ```", "Z\n  #> …later-key…\n  ```"),
            section("operating/restore.md", "Remove a mistake and keep later transfers"),
            shell("grep -c later-1 later.csv\n#> 1\nops/down"),
            section("operating/restore.md", "Salvage entries from surviving disks").replace("/mnt/dc1 /mnt/dc2", "var/dc?/data")])
        self.follow(text.replace("/mnt/backup", "$PWD/backup").replace("2026-12-19T11:59:00Z", "$point"))

    def test_copying_and_moving_a_ledger(self):
        page = (ROOT / "docs/operating/copy-a-ledger.md").read_text(encoding="utf-8")
        copy, move = page.replace("west.example:7101", "127.0.0.1:7100").split("## Move a ledger to another cluster")
        first_pass, rest = move.split("2. Suspend the source, and bring")
        pay = "ledgerctl transfer create --debit bank --credit ada"
        back_up = "ledgerctl backup run --to file:/mnt/backup --recipient backup.pub --once"
        text = "".join([
            shell(f"""source ops/dev-shell.sh
mkdir /mnt/backup scratch && ledgerctl backup key --out backup.key >backup.pub
ledgerd try --folder var/west >var/west.log &
until grep -qsx ready var/west.log; do sleep 0.1; done; kill $! && wait $!
openssl rand -hex 32 >var/west/api-key && digest=$(tr -d '\\n' <var/west/api-key | sha256sum)
jq --arg digest "${{digest%% *}}" '.api_keys[0] |= {{name, scopes, sha256: $digest}}' var/west/node.json >var/west/all.json
ledgerd run --config var/west/all.json 2>var/west.log &
west=$!
ledgerctl ledger create shop && ledgerctl account create bank --asset USD/2 --ledger shop
api ${{main%main}}shop/accounts --fail -d '{{"id":"ada","asset":"USD/2","subject":"ada","personal":{{"name":"Ada"}}}}'
api $main/transfers --fail -d '{{"id":"gift","debit_account":"hello-alice","credit_account":"ada","credit_ledger":"shop","amount":"400"}}'
point=$(date -u +%FT%T.%6NZ)
{pay} --ledger shop --amount 90.00
until [[ $(ledgerctl backup status --from file:/mnt/backup --json | jq -r '.. | .restorable_until? | strings') > $point ]]; do
  sleep 2; {back_up}
done"""),
            copy,
            shell(f"until {pay} --ledger shop-2 --amount 0.20 --id one; do sleep 0.2; done\n{back_up}\n"
                  "until curl -sf --cacert var/west/ca.pem https://127.0.0.1:7100/readyz; do sleep 0.1; done"),
            first_pass,
            shell(f"{pay} --ledger shop-2 --amount 0.03\nledgerctl backup copy $backup $new $old --ledger shop-2 --as shop-2  # exits with 3"),
            rest,
            shell("ledgerctl account get ada --ledger shop-2 $new --json | jq -r .balances.credits_posted\n#> 423\n"
                  "curl -sS --cacert var/west/ca.pem -H \"Authorization: Bearer $(cat var/west/api-key)\" "
                  "https://127.0.0.1:7100/v1/ledgers/shop-2/accounts/ada/personal | jq -r .personal.name\n#> Ada\nkill $west")])
        self.follow(text.replace("/mnt/backup", "$PWD/backup").replace("2026-12-19T11:59:00Z", "$point"))

    def test_a_wrong_page_is_noticed(self):
        _, differences = run("```sh\necho one\n#> o…\necho two\n#> one\ntrue  # exits with 1\nfalse  # exits with 1\n```\n")
        self.assertEqual(differences, ["FAILED (0): expected exit code 1", "not printed: one"])
        self.assertEqual(run("```sh\nfalse\n```\n")[1], ["FAILED (1): false", "the shell ended after 0 of 1 steps"])


if __name__ == "__main__":
    unittest.main()
