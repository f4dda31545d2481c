#!/usr/bin/env bash
# Posts the tables of splitbrain-report/report.md on a GitHub pull request, replacing the previous comment with the same name.
# If the job ended without a report, it replaces the previous comment with a notice, so that an earlier result does not look current.
set -euo pipefail
report=splitbrain-report/report.md
# A shard leaves the comment to the job that merges.
[[ ${SHARD:-merge} == merge ]] || exit 0
comments="repos/$GITHUB_REPOSITORY/issues"
export MARKER="<!-- splitbrain: ${SPLITBRAIN_NAME:-splitbrain} -->"
table=splitbrain-report/table.md
mkdir -p splitbrain-report
echo "$MARKER" > "$table"
if [ -f "$report" ]; then
  # The details of failures are in the workflow's summary. A comment is limited to 65,536 characters.
  LC_ALL=C awk '/^### / || (size += length + 1) > 60000 { exit } { print }' "$report" >> "$table"
else
  printf '## splitbrain: no result\n\nThe latest job ended without a report. Its log gives the reason.\n' >> "$table"
fi
comment() {
  local before
  before=$(gh api --paginate "$comments/$PULL_REQUEST/comments" --jq '.[] | select(.body | startswith(env.MARKER)) | .id') || return
  if [ -n "$before" ]; then gh api --silent --method PATCH "$comments/comments/${before%%$'\n'*}" --field "body=@$table"
  elif [ -f "$report" ]; then gh api --silent "$comments/$PULL_REQUEST/comments" --field "body=@$table"; fi
}
comment || echo "::notice title=splitbrain::Could not comment on the pull request. Does the job have the permission pull-requests: write?"
