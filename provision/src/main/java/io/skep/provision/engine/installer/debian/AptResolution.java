package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import java.util.List;

/**
 * Lets the listing, the download and the installation of packages share one run of apt's resolver, which takes seconds
 * with a distribution's full indexes. The result is kept beside apt's downloads. It holds only for the same request and
 * while the installed packages, the indexes and apt's configuration are unchanged. Without it, apt works as usual.
 */
final class AptResolution {

    /**
     * A result has a line {@code 'URL' FILE SIZE SHA256:HASH} for each package. There is none if a source is not
     * authenticated, because apt could not refuse a package that it gets as a file.
     */
    private static final String FUNCTIONS = """
            eval "$(apt-config shell archives Dir::Cache::archives/d lists Dir::State::lists/d database Dir::State::status/f)"
            resolution=${archives}skep-resolution
            inputs=$({ echo "$wanted $apparmor $APT_CONFIG"
              stat -Lc '%n %i %s %Y' "$database" "$lists"*Packages* /etc/apt/* /etc/apt/*/* 2> /dev/null; } | LC_ALL=C sort | cksum)
            recall() {
              [ "$(head -n 1 "$resolution" 2> /dev/null)" = "$inputs" ] && resolved=$(sed 1d "$resolution")
            }
            missing() {
              printf '%s\\n' "$resolved" | while read -r url file size hash; do
                [ -z "$url" ] || [ "$(stat -c %s "$archives$file" 2> /dev/null)" = "$size" ] || echo "$url $file $size $hash"
              done
            }
            """;

    /**
     * Defines {@code resolve}, and {@code fetchable}, which lists the missing packages. That skips local sources, and URLs
     * with credentials, which would show in an argument list.
     */
    static final String RESOLVE = """
            resolve() {
              recall && return
              ! apt-get indextargets --format '$(TRUSTED)' | grep -qx no || return 1
              resolved=$(apt-get -qq -y --print-uris -o Dir::Cache::archives=/nonexistent -o Acquire::ForceHash=SHA256 \\
                --no-install-recommends --allow-downgrades --ignore-hold --allow-change-held-packages \\
                install $wanted $apparmor 2> /dev/null) || return 1
              resolved=$(printf '%s\\n' "$resolved" | grep "^'")
              (umask 077; printf '%s\\n' "$inputs" "$resolved" > "$resolution.new" && mv "$resolution.new" "$resolution") 2> /dev/null
              return 0
            }
            fetchable() {
              missing | grep -E "^'(mirror|http)[^ ]*' [^ ]+ [0-9]+ SHA256:" | grep -v "^'[^ /]*//[^ /]*@"
            }
            """;

    /** Downloads and verifies the packages, and exits if it has them all. Otherwise apt does it, and explains a failure. */
    static final String EXIT_IF_FETCHED = RESOLVE + """
            if resolve; then
              fetchable | while read -r url file _ hash; do
                url=${url#?}
                /usr/lib/apt/apt-helper -q download-file "${url%?}" "${archives}partial/skep-$file" "$hash" < /dev/null 2> /dev/null &&
                  mv "${archives}partial/skep-$file" "$archives$file" || { rm -f "${archives}partial/skep-$file"*; break; }
              done
              [ -n "$(missing)" ] || exit 0
            fi
            """;

    /**
     * If all packages are downloaded, sets {@code $indexless} to the options that make apt ignore its indexes, and {@code
     * $prepared} to those that offer it the downloads instead.
     */
    static final String FIND_PREPARED = """
            indexless= prepared=
            if recall && [ -z "$(missing)" ]; then
              indexless='-o Dir::Etc::sourcelist=/dev/null -o Dir::Etc::sourceparts=/dev/null -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache='
              prepared=$indexless
              for file in $(printf '%s\\n' "$resolved" | cut -d ' ' -f 2); do prepared="$prepared --with-source $archives$file"; done
            fi
            rm -f "$resolution"
            """;

    private AptResolution() {}

    /** Returns the fragment that must precede the others. It reads {@code $apparmor}. */
    static String of(List<String> packageSpecs) {
        return "wanted=" + Command.quote(String.join(" ", packageSpecs)) + "\n" + FUNCTIONS;
    }
}
