#!/bin/sh
# Runs ShellCheck on every shell script that is not listed in .shellcheckignore.
set -eu
cd "$(dirname "$0")/.."
git ls-files --cached --others --exclude-standard | grep -vxFf .shellcheckignore | while read -r file; do
    [ -f "$file" ] || continue
    case $file in
    *.sh) echo "$file" ;;
    *.*) ;;
    *) if head -n 1 "$file" | grep -qE '^#!.*\b(ba)?sh$'; then echo "$file"; fi ;;
    esac
done | xargs shellcheck --external-sources
