package io.skep.provision.engine.installer;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Scripts;
import io.skep.provision.facts.HostFacts;
import java.time.Duration;
import java.util.List;

/** Script fragments shared by the installers for all package managers. */
public final class PackageScript {

    /**
     * Shell lines that wait up to 20 minutes for a cloud-init that is running or about to start, and then continue with
     * a warning. They work on any host, under {@code set -e} and with any {@code IFS}.
     */
    public static final String AWAIT_CLOUD_INIT = Scripts.load(PackageScript.class, "cloud-init.sh");

    /**
     * The shell line that sets the environment of every package run. No tool asks a question, and needrestart restarts
     * nothing, whatever the host has configured: it would restart every service that has an outdated library, which no
     * plan names. Its hook for apt obeys {@code NEEDRESTART_SUSPEND}, and its hooks for the other package managers obey
     * {@code NEEDRESTART_MODE}.
     */
    public static final String ENVIRONMENT =
            "export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 NEEDRESTART_MODE=l ZYPP_LOCK_TIMEOUT=600\n";

    private static final Duration TIMEOUT = Duration.ofMinutes(40);

    /**
     * Checks DNS only if the packages must come from a server, and not through a proxy or from removable media or a
     * directory.
     */
    private static final String DNS_CHECK_SCRIPT = """
            [ -z "$http_proxy$https_proxy$HTTP_PROXY$HTTPS_PROXY" ] || exit 0
            lines=$(cat FILES 2> /dev/null | grep -v '^[[:space:]]*#')
            printf '%s\\n' "$lines" | grep -qiE '^[[:space:]]*proxy[[:space:]]*=|(file|dir|cd|dvd|iso|nfs):/|^/' && exit 0
            servers=$(printf '%s\\n' "$lines" | grep -oE '(https?|ftp)://[^/$[:space:]]+' | sed 's,.*://,,; s,.*@,,; s,:.*,,' | sort -u)
            for server in $servers; do
              timeout 5 getent ahosts "$server" > /dev/null && exit 0
            done
            echo $servers
            """;

    private PackageScript() {}

    /** Returns a command that runs an installation script in {@link #ENVIRONMENT}, with a 40-minute timeout. */
    public static Command of(String script) {
        return Command.mutating("sh", "-c", ENVIRONMENT + script).withTimeout(TIMEOUT);
    }

    /** Returns script lines that wait for cloud-init to finish, or an empty string if the host has no cloud-init. */
    public static String waitForCloudInit(HostFacts facts) {
        return facts.cloudInit() ? AWAIT_CLOUD_INIT : "";
    }

    /**
     * Returns a read-only command that prints the servers named in repository files if the host can resolve none of
     * them.
     *
     * @param files shell glob patterns, such as {@code /etc/yum.repos.d/*.repo}
     */
    public static Command checkDns(String files) {
        return Command.readOnly("sh", "-c", DNS_CHECK_SCRIPT.replace("FILES", files))
                .withTimeout(Duration.ofSeconds(40));
    }

    /** Returns the lines of a failed package run that give its cause. */
    public static String summarizeErrors(String output) {
        List<String> lines = output.lines().distinct().toList();
        // apt's final errors give the cause, unless it is a dependency. Its earlier lines only name what failed.
        for (String pattern : List.of(".*\\sDepends: .* but .*", "E:.*", "dpkg: error.*", "Err:.*")) {
            List<String> errors = lines.stream()
                    .filter(line -> line.matches(pattern))
                    .map(String::strip)
                    .limit(3)
                    .toList();
            if (!errors.isEmpty()) {
                return String.join("; ", errors);
            }
        }
        return String.join("; ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
    }
}
