package io.skep.cli.view.plan.summary;

import io.skep.cli.view.plan.summary.ImpactView.Item;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.provision.firewall.ClosedPorts;
import io.skep.swarm.impact.HostContents.OtherSwarm;
import io.skep.swarm.impact.HostImpact;
import io.skep.swarm.impact.HostImpact.ContainerFate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Describes how a plan affects what skep does not manage on its hosts: standalone containers, their volumes and ports,
 * and the tasks of another swarm.
 */
final class HostImpactView {

    private static final int MAX_NAMES = 20;

    private final List<HostImpact> hosts;
    private final int maxNames;

    HostImpactView(List<HostImpact> hosts, PlanDetail detail) {
        this.hosts = hosts;
        this.maxNames = detail == PlanDetail.FULL ? Integer.MAX_VALUE : MAX_NAMES;
    }

    /** Returns the containers that stop, but still exist afterwards. */
    List<Item> interruptedContainers() {
        return containers(fate -> !fate.isLoss());
    }

    /** Returns the containers that are removed. */
    List<Item> lostContainers() {
        return containers(ContainerFate::isLoss);
    }

    private List<Item> containers(Predicate<ContainerFate> isListed) {
        List<Item> items = new ArrayList<>();
        for (HostImpact host : hosts) {
            for (ContainerFate fate : ContainerFate.values()) {
                List<String> names = host.containerNames(fate::equals);
                if (isListed.test(fate) && !names.isEmpty()) {
                    // Losses are listed among other things, so they need the noun.
                    String noun = fate.isLoss() ? Wording.plural(names.size(), "container") + " " : "";
                    items.add(item(host, noun, names, note(fate)));
                }
            }
        }
        return items;
    }

    private static String note(ContainerFate fate) {
        return switch (fate) {
            case RESTART -> "stopped with the engine; skep starts them again";
            case STOP -> "stopped with the engine, and not started again";
            case DISCONNECT -> "cut off from overlay networks when the host leaves the swarm";
            case AUTO_REMOVE -> "run with --rm, so removed with any anonymous volumes when the engine stops";
            case REMOVE -> "gone with the engine; not managed by skep";
        };
    }

    List<Item> volumes() {
        return hosts.stream()
                .filter(host -> !host.volumes().isEmpty())
                .map(host -> item(
                        host,
                        Wording.plural(host.volumes().size(), "volume") + " ",
                        host.volumes(),
                        "gone with the engine; not managed by skep"))
                .toList();
    }

    List<Item> otherSwarms() {
        List<Item> items = new ArrayList<>();
        for (HostImpact host : hosts) {
            host.otherSwarm().ifPresent(swarm -> {
                String note = swarm.manager() ? "a manager, so that swarm may lose its quorum" : "";
                items.add(new Item(host.host() + ": " + describe(swarm), note));
            });
        }
        return items;
    }

    private String describe(OtherSwarm swarm) {
        return (swarm.services().isEmpty() ? "no tasks" : "tasks of " + Wording.list(swarm.services(), maxNames))
                + swarm.owner()
                        .map(owner -> ", in the swarm of topology \"" + owner + "\"")
                        .orElse("");
    }

    List<Address> unread() {
        return hosts.stream().filter(host -> !host.read()).map(HostImpact::host).toList();
    }

    private Item item(HostImpact host, String noun, List<String> names, String note) {
        return new Item(host.host() + ": " + noun + Wording.list(names, maxNames), note);
    }

    static List<Item> closedPorts(List<ClosedPorts> hosts) {
        List<Item> items = new ArrayList<>();
        for (ClosedPorts host : hosts) {
            if (!host.read()) {
                items.add(new Item(host.host().toString(), "not read, so any port that no allow block lists"));
            }
            host.uses()
                    .forEach(use -> items.add(
                            new Item(host.host() + ": " + String.join(", ", use.ports()) + " of " + use.user(), "")));
        }
        return items;
    }
}
