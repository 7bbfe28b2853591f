# shellcheck shell=bash disable=SC2154
# Tries each command that people run on their own computers, in the current folder. The script that reads this file sets `root` (the
# checkout), the array `program` and the function `fail`.

# expect CODE COMMAND…: runs yepiao and compares its exit code.
expect() {
  local wanted=$1 code=0
  shift
  "${program[@]}" --lang en "$@" > said 2>&1 || code=$?
  [ "$code" -eq "$wanted" ] || { cat said >&2; fail "exit code $code instead of $wanted: yepiao $*"; }
  echo "$code  yepiao ${*//$root\//}"
}
says() { grep -qF -- "$1" said || { cat said >&2; fail "the program does not say: $1"; }; }

(umask 077 && echo "four words without connection" > passphrase)
private=(--passphrase-file passphrase)

# Records and archives.
expect 0 verify "$root/tests/vectors/record.zip"
expect 0 verify "$root/tests/vectors/archives/mini.bel" --json
jq -e '.verdict == "valid"' said > /dev/null || fail "verify --json: $(cat said)"
head -c 60000 "$root/tests/vectors/record.zip" > cut.zip
expect 2 verify cut.zip

# A trustee from the key to the count.
expect 0 trustee keygen --key my.key --out my.json --work-factor 4 "${private[@]}"
echo "[$(cat my.json)]" > trustees.json
expect 0 simulate --voters 5 --candidates 3 --seats 2 --matters 1 --paper 1 --trustee-list trustees.json --out poll
expect 0 trustee check poll/record.zip
unlocked=$(sha256sum my.key)
expect 0 trustee sign poll/record.zip --key my.key --out my.signature "${private[@]}"
[ "$(sha256sum my.key)" != "$unlocked" ] || fail "signing wrote no lock into the key file"
expect 0 trustee decrypt poll/record.zip --signature my.signature --key my.key --out my.part "${private[@]}"
expect 0 record add poll/record.zip --signature my.signature --part my.part --out counted.zip
expect 0 verify counted.zip

# A registrar's credentials and slips.
jq -j .authority.voters "$root/tests/vectors/custody-v1.json" > voters.json
notice=(--weborigin https://vote.example.cn --uuid "$(jq -r .uuid voters.json)")
expect 0 credentials generate --voters voters.json --out made "${notice[@]}" --work-factor 4 "${private[@]}"
expect 0 credentials slips --private made/credentials.age --out slips.csv "${notice[@]}" "${private[@]}"
[ "$(wc -l < slips.csv)" -eq 3 ] || fail "slips.csv has not two slips: $(wc -l < slips.csv) lines"

# A roll as people save it, and an empty one.
expect 0 roll check "$root/tests/data/huguang/roll-clean.csv" --json
jq -e '.voters > 100 and .waiting == []' said > /dev/null || fail "roll check --json: $(head -c 400 said)"
expect 0 roll template --out empty.xlsx

# A ballot, and a receipt against the files that were published before the vote.
mkdir opened
vector=$root/tests/vectors/log-v1.json
jq -j .opening.text "$vector" > opened/opening.json
jq -j .election.text "$vector" > opened/election.json
jq -j .receipt.note "$vector" > receipt
jq -j .checkpoint.note "$vector" > checkpoint
jq -r '.slips[0].credential' <<< "$(jq -r .authority.private_list "$root/tests/vectors/custody-v1.json")" > credential
echo '[[0,1,0,0],[1,0,0]]' > choices
expect 0 ballot make --election opened/election.json --credential credential --choices choices --out ballot
expect 0 ballot check --election opened/election.json ballot
expect 0 receipt receipt --poll opened --checkpoint checkpoint
sed 's/^4$/5/' receipt > changed
expect 1 receipt changed --poll opened
