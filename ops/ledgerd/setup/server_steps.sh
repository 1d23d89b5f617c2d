# shellcheck shell=sh disable=SC2030,SC2031,SC2154
# The steps that `ledgerd setup deploy` and `ledgerd setup stop` run on a server for one node, as root. Each step can be repeated.
# setup_deploy.cc appends the variables, the function each_file and the call of one step.
# `each_file F` calls `F NAME BASE64` for each file in the node's folder.
set -eu
umask 077
cd /
all_etc=/etc/paxledger

say() { printf '%s: %s\n' "$node" "$*"; }
fail() {
  say "$@" >&2
  exit 1
}
as_service() { runuser -u paxledger -- "$@"; }
is_running() { systemctl is-active --quiet "$unit"; }
decode() { printf %s "$1" | base64 -d; }
is_installed() { decode "$2" 2>/dev/null | cmp -s - "$etc/$1"; }

# json_value KEY FILE prints the first string with that key, or nothing.
json_value() { if [ -f "$2" ]; then grep -o "\"$1\" *: *\"[^\"]*\"" "$2" | head -n 1 | cut -d '"' -f 4; fi; }
installed_cluster() { json_value cluster_id "$etc/genesis.json"; }
has_other_cluster() { [ -f "$etc/genesis.json" ] && [ "$(installed_cluster)" != "$cluster" ]; }
has_restored_data() { grep -qsx "cluster $cluster" "$data/NODE" && [ ! -e "$data/RESTORING" ]; }

# The keys of personal data stay in place, because the backup does not have them.
old_data() { find "$data/" -mindepth 1 -maxdepth 1 ! -name keys ! -name lost+found ! -name 'replaced-*' "$@"; }

check_other_cluster() {
  found="this server belongs to cluster $(installed_cluster)"
  grep -q "\"$origin\"" "$etc/genesis.json" || fail "$found, which has unrelated data. Check the host name."
  [ -z "$drill" ] || fail "$found. Run a drill on spare servers."
  [ -n "$backup_url" ] || fail "$found. Use the folder of that cluster, or restore over it with --from, --identity and --replace."
  [ -n "$replace" ] || fail "$found. To stop its node and move its data aside, add --replace."
}

# `each_neighbour F` calls F for each other node on this server that runs or starts at boot, with `etc` and `unit` set to that node's.
each_neighbour() {
  for genesis in "$all_etc/genesis.json" "$all_etc"/*/genesis.json; do
    if [ ! -f "$genesis" ] || [ "$genesis" = "$etc/genesis.json" ]; then continue; fi
    (
      etc=$(dirname "$genesis")
      if [ "$etc" = $all_etc ]; then unit=paxledger; else unit=paxledger@$(basename "$etc"); fi
      if is_running || systemctl is-enabled --quiet "$unit" 2>/dev/null; then "$1"; fi
    )
  done
}

check_neighbour() {
  neighbour=$(json_value node "$etc/ledgerd.json")
  if has_other_cluster; then
    check_other_cluster
  elif [ "$neighbour" = "$node" ]; then
    fail "this node already runs as $unit. Check \"machine\" in its ledgerd.json."
  elif [ -n "$neighbour" ] && ! echo " $host_nodes " | grep -qF " $neighbour "; then
    fail "this server belongs to node $neighbour. Check the host name."
  fi
}

# The old cluster can have had other nodes on this server. They would keep serving its data, and hold the ports.
stop_old_neighbour() {
  if has_other_cluster; then
    check_other_cluster
    systemctl disable --now --quiet "$unit"
    : >"$etc/stopped-$(installed_cluster)"
    say "stopped and disabled $unit of the old cluster"
  fi
}

check_file() {
  case $1 in peer.pem | https.pem) return ;; esac
  if [ -e "$etc/$1" ] && ! is_installed "$@"; then
    fail "$etc/$1 differs from the folder's copy. Copy the server's version into the folder, or add --overwrite to replace it."
  fi
}

check_mirror() {
  case $mirror_key in
    /var/lib/paxledger-keys/*) say "warning: the mirror's key file $mirror_key is lost with this server, and the mirror is useless without it." ;;
  esac
  for folder in "$mirror" "$(dirname "$mirror_key")"; do
    as_service test -d "$folder" -a -w "$folder" || fail "the key mirror needs $folder. Mount it, and let the user paxledger write to it."
  done
  if [ -e "$mirror_key" ]; then
    as_service test -r "$mirror_key" || fail "the user paxledger cannot read $mirror_key. Change the owner of the mirror and its key file."
  elif [ -n "$(find "$mirror/" -maxdepth 1 -name '[0-3][0-9a-f][0-9a-f]')" ]; then
    fail "the key mirror $mirror cannot be read without $mirror_key. Put that file back. If it is lost, empty the mirror."
  fi
}

check_step() {
  { command -v ledgerd && id paxledger; } >/dev/null 2>&1 || fail "the paxledger package is not installed."
  if has_other_cluster; then
    check_other_cluster
  else
    installed_node=$(json_value node "$etc/ledgerd.json")
    [ "${installed_node:-$node}" = "$node" ] || fail "this server belongs to node $installed_node. Check the host name."
    [ -n "$overwrite" ] || each_file check_file
  fi
  each_neighbour check_neighbour
  if [ -n "$start" ] && [ -e "$etc/stopped-$cluster" ] && ! is_running; then
    fail "'ledgerd setup stop' has stopped this cluster. If you have restored it since, use the new folder." \
      "To start the old cluster again, remove $etc/stopped-$cluster on the server."
  fi
  if [ -n "$needs_data" ] && [ -n "$start" ] && [ -z "$backup_url" ] && ! has_restored_data; then
    fail "this node has no data. If it has lost its disk, add --no-start, and then run 'ledgerd rejoin' on its server." \
      "If you are restoring a backup, add --from and --identity."
  fi
  # A broken mirror must not block the renewal of a running node's certificates.
  if [ -n "$mirror" ] && ! (check_mirror); then
    if has_other_cluster || ! is_running; then exit 1; fi
  fi
}

# genesis.json goes last, so that an interrupted run still finds the old cluster.
move_old_cluster_aside() {
  aside=replaced-$(installed_cluster)
  systemctl disable --now --quiet "$unit"
  if [ -d "$data" ]; then
    mkdir -p "$data/$aside"
    old_data -exec mv -t "$data/$aside" {} +
  fi
  mkdir -p "$etc/$aside"
  each_file move_old_file
  sync
  mv "$etc/genesis.json" "$etc/$aside/"
  say "moved the old cluster's files to $data/$aside and $etc/$aside"
}

move_old_file() { if [ "$1" != genesis.json ] && [ -e "$etc/$1" ]; then mv "$etc/$1" "$etc/$aside/"; fi; }

install_file() {
  if is_installed "$@"; then return; fi
  case $1 in
    peer.pem | https.pem) ;;
    *) if [ -e "$etc/$1" ]; then cp -p --backup=numbered "$etc/$1" "$etc/$1.previous"; fi ;;
  esac
  decode "$2" >"$etc/$1.new"
  chown paxledger:paxledger "$etc/$1.new"
  sync "$etc/$1.new"
  mv "$etc/$1.new" "$etc/$1"
  changed="$changed $1"
}

# The unit can write only to its own two folders. With "-", a missing folder does not prevent a start.
allow_other_folders() {
  drop_in=/etc/systemd/system/$unit.service.d/setup.conf
  paths=
  for folder in "$data" ${master_key:+"$(dirname "$master_key")"} ${mirror:+"$mirror" "$(dirname "$mirror_key")"}; do
    case $unit:$folder/ in
      paxledger:/var/lib/paxledger/* | paxledger@*:/var/lib/paxledger-nodes/"$node"/* | *:/var/lib/paxledger-keys/*) ;;
      *) paths="$paths -$folder" ;;
    esac
  done
  [ -n "$paths" ] || [ -e "$drop_in" ] || return 0
  install -d -m 755 "$(dirname "$drop_in")"
  printf '%s\n' '# Written by "ledgerd setup deploy".' '[Unit]' 'After=remote-fs.target' '[Service]' ${paths:+"ReadWritePaths=${paths# }"} >"$drop_in"
  chmod 644 "$drop_in"
  systemctl daemon-reload
}

install_step() {
  if has_other_cluster; then
    check_other_cluster
    move_old_cluster_aside
  fi
  each_neighbour stop_old_neighbour
  for folder in $all_etc "$etc"; do
    [ -d "$folder" ] || install -d -m 750 -o root -g paxledger "$folder"
  done
  for folder in "$data" ${master_key:+"$(dirname "$master_key")"}; do
    [ -d "$folder" ] || install -d -m 700 -o paxledger -g paxledger "$folder"
  done
  changed=
  each_file install_file
  sync "$etc" $all_etc
  allow_other_folders
  if [ -n "$changed" ]; then say "installed$changed"; else say "all files are up to date"; fi
}

restore_step() {
  if [ -z "$needs_data" ] || has_restored_data; then
    say "nothing to restore"
    return
  fi
  # /run is in memory, so the backup key never reaches a disk.
  secrets=$(mktemp -d /run/paxledger-restore.XXXXXX)
  trap 'rm -rf "$secrets"' EXIT
  trap 'exit 1' HUP INT PIPE TERM
  printf %s "$backup_key" >"$secrets/backup.key"
  chown -R paxledger: "$secrets"
  say "restoring"
  as_service ledgerd restore --config "$etc/ledgerd.json" --from "$backup_url" --identity "$secrets/backup.key" ${full_replay:+--full-replay}
  say "restored"
}

start_step() {
  if is_running; then
    say "already running; it was not restarted"
  elif systemctl enable --now --quiet "$unit"; then
    say "started"
  else
    journalctl --unit "$unit" --lines 5 --no-pager >&2 || true
    fail "the service did not start."
  fi
}

stop_step() {
  if [ "$(installed_cluster)" = "$cluster" ]; then
    systemctl disable --now --quiet "$unit"
    : >"$etc/stopped-$cluster"
    say "stopped and disabled"
  else
    say "this server has no node of cluster $cluster, so nothing was stopped"
  fi
}
