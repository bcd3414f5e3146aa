package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.util.regex.Pattern;

/** Reads whether a host's firewall has a rule that could limit new connections. */
final class LimitRules {

    /** Listing the legacy tables would load their kernel modules, so they are listed only if they are in use. */
    private static final Command LIST = Command.readOnly("sh", "-c", """
            PATH=$PATH:/usr/sbin:/sbin
            {
              nft list ruleset
              iptables-save
              ip6tables-save
              ! grep -q . /proc/net/ip_tables_names || iptables-legacy-save
            } 2> /dev/null | grep -E 'limit|recent'
            """);

    private static final Pattern LIMIT =
            Pattern.compile("-m (recent|hashlimit|limit)\\b|limit rate|xt match \"?(recent|hashlimit)");

    /** A limit on a rule that only logs refuses no connection, and most firewalls have one. */
    private static final Pattern LOGS_ONLY =
            Pattern.compile("-j (NF)?LOG\\b|xt target \"?LOG|\\blog\\b(?!.*\\b(accept|drop|reject|jump|goto)\\b)");

    private LimitRules() {}

    static boolean mayLimitConnections(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return hasLimit(host.query(LIST).stdout());
    }

    static boolean hasLimit(String rules) {
        return rules.lines()
                .anyMatch(rule ->
                        LIMIT.matcher(rule).find() && !LOGS_ONLY.matcher(rule).find());
    }
}
