# shellcheck shell=bash
# Prepares your shell for the examples of the manual, on the cluster of ops/up. In the root of the checkout: source ops/dev-shell.sh

PATH=$PWD/build/release/bin:$PATH
key=$(cat var/dev/api-key)
# shellcheck disable=SC2034 # for the commands that you type
main=https://127.0.0.1:7101/v1/ledgers/main

# The settings of ledgerctl and the client libraries.
PAXLEDGER_ENDPOINTS=$(bash -c 'source ops/environment.sh && all_endpoints')
export PAXLEDGER_ENDPOINTS PAXLEDGER_CA=$PWD/var/dev/ca.pem PAXLEDGER_API_KEY_FILE=$PWD/var/dev/api-key
unset PAXLEDGER_API_KEY # it would take precedence over the file

export PYTHONPATH=$PWD/clients/python/src${PYTHONPATH:+:$PYTHONPATH}
# ops/up installs the library's dependencies for the system's Python. Use that one if the python3 on PATH lacks them.
if ! python3 -c 'from importlib.util import find_spec; assert find_spec("httpx") and find_spec("xxhash")' 2>/dev/null; then
  mkdir -p var/dev/bin && ln -sf /usr/bin/python3 var/dev/bin/python3 && PATH=$PWD/var/dev/bin:$PATH
fi

# run_ts FILE: runs a TypeScript program, also on versions of Node that cannot read TypeScript. It does not check types.
run_ts() {
  local program
  program=$(node --print 'require("./clients/typescript/node_modules/typescript")
    .transpile(fs.readFileSync(0, "utf8"), { target: "es2022", module: "es2022" })' <"$1") && node --input-type=module --eval "$program"
}

# api URL [CURL ARGUMENTS...]: sends a request with the API key in $key, and prints the response body.
api() {
  curl --silent --show-error --retry 5 --cacert var/dev/ca.pem -H "Authorization: Bearer $key" -H 'Content-Type: application/json' "$@" && echo
}
