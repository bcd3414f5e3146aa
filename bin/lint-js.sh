#!/bin/sh
# Checks the scripts of the page that skep ui serves, and the VS Code extension, with TypeScript and ESLint.
set -eu
home=$(cd "$(dirname "$0")/.." && pwd)
tools=$home/target/lint-ui
extension=$home/target/lint-vscode

# install_locked SOURCE DESTINATION: installs the npm packages that the directory SOURCE locks, unless they are there.
install_locked() {
    ! cmp -s "$1/package-lock.json" "$2/installed" || return 0
    mkdir -p "$2"
    cp "$1/package.json" "$1/package-lock.json" "$2"
    (cd "$2" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >&2 && cp package-lock.json installed)
}

install_locked "$home/cli/ui" "$tools"
install_locked "$home/cli/lsp/vscode" "$extension"
# These files import packages, so they must be beside them.
cp "$home/cli/ui/eslint.config.js" "$tools"
cp "$home/cli/lsp/vscode/extension.js" "$home/cli/lsp/vscode/tsconfig.json" "$extension"

cd "$home/cli"
"$tools/node_modules/.bin/tsc" --project ui
"$tools/node_modules/.bin/tsc" --project "$extension"
"$tools/node_modules/.bin/eslint" --config "$tools/eslint.config.js" --max-warnings 0 ui/src ui/eslint.config.js lsp/vscode
