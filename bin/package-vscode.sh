#!/bin/sh
# Packs the VS Code extension as OUTPUT/skep-VERSION.vsix, which is a ZIP file with a manifest. Needs npm and JAVA_HOME.
# usage: bin/package-vscode.sh OUTPUT
set -eu
output=$(cd "${1:?usage: bin/package-vscode.sh OUTPUT}" && pwd)
home=$(cd "$(dirname "$0")/.." && pwd)
version=$(sed -n 's,^  <version>\(.*\)</version>,\1,p' "$home/pom.xml")
timestamp=$(sed -n 's/.*<project.build.outputTimestamp>\(.*\)<.*/\1/p' "$home/pom.xml")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

cd "$home/cli/lsp/vscode"
mkdir "$work/extension"
cp package.json package-lock.json extension.js language-configuration.json skep.tmLanguage.json README.md "$home/LICENSE" "$work/extension"
cp content-types.xml "$work/[Content_Types].xml"
sed "s/@VERSION@/$version/" extension.vsixmanifest >"$work/extension.vsixmanifest"

# The libraries are shipped as published, each with its license, but without what only compilers and debuggers read.
cd "$work/extension"
npm ci --omit=dev --ignore-scripts --no-bin-links --no-audit --no-fund --loglevel=error >&2
npm pkg set version="$version"
rm package-lock.json node_modules/.package-lock.json
find node_modules -type f \( -name '*.d.ts' -o -name '*.map' \) -delete

cd "$work"
find . -type f | cut -c 3- | LC_ALL=C sort | tr '\n' '\0' |
    xargs -0 "$JAVA_HOME/bin/jar" --create --no-manifest --date="$timestamp" --file "$output/skep-$version.vsix"
