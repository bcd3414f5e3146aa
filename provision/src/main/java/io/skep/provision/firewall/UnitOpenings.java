package io.skep.provision.firewall;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.provision.resource.OnHostType;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * The {@code allow} blocks of units. They let a module open what its program needs, although the firewall is declared
 * in the host's block. On a host without a firewall they have no effect.
 */
public final class UnitOpenings {

    private UnitOpenings() {}

    /** Moves the blocks from each unit to its host's firewall, for which the unit then waits. */
    public static void moveToFirewalls(SortedMap<Address, Resource> resources) {
        List<Resource> units = resources.values().stream()
                .filter(resource -> resource.address().is(Kinds.UNIT))
                .toList();
        for (Resource unit : units) {
            Resource firewall =
                    resources.get(OnHostType.hostOf(unit.address(), unit.spec()).as(FirewallType.KIND));
            Resource withoutOpenings = unit.withSpec(unit.spec().with(FirewallBlock.ALLOW, Value.NOTHING));
            if (firewall != null && !allowBlocks(unit).isEmpty()) {
                resources.put(firewall.address(), openedFor(unit, firewall));
                resources.put(unit.address(), withoutOpenings.dependingOn(firewall.address()));
            } else {
                resources.put(unit.address(), withoutOpenings);
            }
        }
    }

    private static Resource openedFor(Resource unit, Resource firewall) {
        List<Value> blocks = new ArrayList<>(allowBlocks(firewall));
        blocks.addAll(allowBlocks(unit));
        Value.Entries spec = firewall.spec().with(FirewallBlock.ALLOW, new Value.Items(blocks));
        return firewall.withSpec(spec).dependingOnOriginsOf(new Value.Items(allowBlocks(unit)));
    }

    private static List<Value> allowBlocks(Resource resource) {
        return Values.itemsOf(resource.spec(), FirewallBlock.ALLOW);
    }
}
