package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import java.util.ArrayList;
import java.util.List;

/** Asks apt which packages an installation would download, and measures how fast the mirror delivers them. */
final class AptDownloads {

    /**
     * Prints nothing if the engine's package is already there, because resolving dependencies is slow. It also skips
     * local sources, and URLs with credentials, which would show in an argument list. The sample ends after 4 MB or about
     * two seconds.
     */
    private static final String SCRIPT = """
            eval "$(apt-config shell archives Dir::Cache::archives/d)"
            ls "$archives"$1 > /dev/null 2>&1 && exit 0
            shift
            files=$(apt-get -qq -y --print-uris -o Acquire::ForceHash=SHA256 --no-install-recommends --allow-downgrades \\
              --ignore-hold --allow-change-held-packages install "$@" |
              grep -E "^'(mirror|http)[^ ]*' [^ ]+ [0-9]+ SHA256:" | grep -v "^'[^ /]*//[^ /]*@" | sort -k 3,3nr)
            [ -n "$files" ] || exit 0
            echo "directory $archives"
            printf '%s\\n' "$files" | sed 's/^[^ ]*/package/; s/ SHA256:/ /'
            url=${files#?}
            sample=$(mktemp -d) || exit 1
            trap 'rm -rf "$sample"' EXIT
            millis() { read -r seconds _ < /proc/uptime; echo "${seconds%.*}${seconds#*.}0"; }
            start=$(millis)
            timeout 2 /usr/lib/apt/apt-helper -o APT::Sandbox::User=root download-file "${url%%\\'*}" "$sample/file" > /dev/null 2>&1 &
            size() { stat -c %s "$sample/file" 2> /dev/null || echo 0; }
            while kill -0 $! 2> /dev/null && [ "$(size)" -lt 4000000 ]; do sleep 0.05; done
            echo "mirror $(size) $(($(millis) - start))"
            kill $! 2> /dev/null
            wait
            """;

    private AptDownloads() {}

    /**
     * Returns the command for {@link io.skep.provision.engine.installer.EngineInstaller#listDownloads}.
     *
     * @param packageSpecs package names, optionally with versions; the engine's comes first
     */
    static Command list(List<String> packageSpecs) {
        String engineFile = packageSpecs.getFirst().replace('=', '_').replace(":", "%3a") + "_*.deb";
        List<String> args = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh", engineFile));
        args.addAll(packageSpecs);
        return Command.readOnly(args.toArray(String[]::new));
    }
}
