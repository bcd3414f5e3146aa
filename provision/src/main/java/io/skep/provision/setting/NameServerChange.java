package io.skep.provision.setting;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingControls;
import io.skep.provision.warning.SettingWarnings;
import java.util.Optional;
import java.util.regex.Pattern;

/** Warns that the running containers of a host will not follow a change of its name servers. */
final class NameServerChange {

    /** The file that the engine copies, and those from which resolvconf generates it. */
    private static final Pattern RESOLVER_FILE =
            Pattern.compile("/etc/resolv\\.conf|/etc/resolvconf/resolv\\.conf\\.d/[^/]+");

    /** The engine looks behind systemd-resolved's stub, and copies the servers that these files name. */
    private static final Pattern RESOLVED_FILE = Pattern.compile("/etc/systemd/resolved\\.conf(\\.d/[^/]+\\.conf)?");

    private static final Pattern RESOLVED_SERVERS = Pattern.compile("(?m)^\\s*DNS\\s*=");

    private NameServerChange() {}

    /** Returns the warning for a setting that the plan changes or removes on a host that stays. */
    static Optional<Diagnostic> check(PlanContext context, Address host, Setting setting, Entries values) {
        boolean keepsContainers = context.observed(host.engine()) instanceof Observed.Present engine
                && EngineSpec.of(engine.values()).running()
                && !SettingControls.of(values).interruptsEngine();
        return setting.path()
                .filter(path -> keepsContainers && setsNameServers(path, values))
                .map(path -> SettingWarnings.CONTAINERS_KEEP_NAME_SERVERS
                        .of("running containers must restart to get the name servers that follow from " + path
                                + ". Until then they ask the present ones.")
                        .withHint("Add restart = [\"docker.service\"], which drains each node first."
                                + " Or keep the present name servers running until every container has restarted."));
    }

    private static boolean setsNameServers(String path, Entries values) {
        return RESOLVER_FILE.matcher(path).matches()
                || (RESOLVED_FILE.matcher(path).matches()
                        && values.entries().values().stream().anyMatch(NameServerChange::mayNameServers));
    }

    private static boolean mayNameServers(Value value) {
        return value instanceof Value.Text(String text)
                ? RESOLVED_SERVERS.matcher(text).find()
                : value instanceof Value.Later;
    }
}
