#!/bin/sh
# Checks the scripts of the page that skep ui serves, with TypeScript and ESLint. The tools are installed into target/lint-ui.
set -eu
cd "$(dirname "$0")/../cli/ui"
tools=../../target/lint-ui
if ! cmp -s package-lock.json "$tools/installed"; then
    mkdir -p "$tools"
    cp package.json package-lock.json "$tools"
    (cd "$tools" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >&2 && cp package-lock.json installed)
fi
# The configuration imports packages, so it must be beside them.
cp eslint.config.js "$tools"
"$tools/node_modules/.bin/tsc" --project .
"$tools/node_modules/.bin/eslint" --config "$tools/eslint.config.js" --max-warnings 0 src eslint.config.js
