package io.skep.cli.view.plan.summary;

import io.skep.cli.view.brief.AddressList;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.stream.Collectors;

/** Names hosts as their users know them. */
final class HostList {

    private static final int MAX_NAMES = 8;

    private HostList() {}

    /** Returns a few hosts by their names, and many by ranges of their addresses. None is left out. */
    static String of(List<Address> hosts, PlanIndex index) {
        return hosts.size() > MAX_NAMES
                ? AddressList.text(hosts)
                : hosts.stream().map(host -> nameOf(host, index)).collect(Collectors.joining(", "));
    }

    /**
     * Returns a host's label, unless that is made up from an index and the host has another name. The label of {@code
     * host.worker[1]} is worker-1, which is often the name of {@code host.worker[0]}.
     */
    static String nameOf(Address host, PlanIndex index) {
        boolean isCounted = host.key().filter(key -> !key.startsWith("\"")).isPresent();
        Entries values = index.spec(host).orElse(Entries.NONE).overlaidWith(index.before(host));
        return isCounted && values.get("name") instanceof Value.Text(String name) && !name.equals(host.label())
                ? name + " (" + host + ")"
                : host.label();
    }
}
