package io.skep.cli.view.plan.summary;

import io.skep.cli.impact.PermanentLoss;
import io.skep.cli.impact.PlanImpact;
import io.skep.cli.impact.PlanImpact.Drain;
import io.skep.cli.impact.QuorumMargin;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.TextWidth;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.effect.LossKind;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.warning.EngineWarnings;
import io.skep.swarm.engineapi.document.Durations;
import io.skep.swarm.impact.ServiceImpact;
import io.skep.swarm.volume.VolumeImpact;
import io.skep.swarm.volume.VolumeWriters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Puts the impact of a plan into words, which the text, HTML and Markdown views share. */
public final class ImpactView {

    private static final int MAX_NAMES = 8;

    /** The smallest number of consecutive similar drain batches that is shortened to one line. */
    private static final int SHORTEST_RUN = 5;

    private ImpactView() {}

    /**
     * One aspect of the impact. The heading never contains text from the user, so Markdown can show it unescaped.
     *
     * @param severe whether the aspect deserves a warning color
     */
    public record Topic(String heading, boolean severe, List<Item> items) {
        static Topic warning(String heading, List<Item> items) {
            return new Topic(heading, true, items);
        }

        static Topic plain(String heading, List<Item> items) {
            return new Topic(heading, false, items);
        }
    }

    /**
     * One line of a topic. Only {@code subject} may contain text from the user, such as a resource's name.
     *
     * @param position the number of a batch or a range of numbers; empty in a topic without an order
     */
    public record Item(String position, String subject, String note) {

        Item(String subject, String note) {
            this(/* position= */ "", ControlCharacters.escapeName(subject), note);
        }
    }

    /** Returns the impact section and an empty line after it, or an empty string if there are no topics. */
    static String render(Plan plan, AnsiStyle style, PlanDetail detail, TextWidth width) {
        List<Topic> topics = topics(plan, detail);
        if (topics.isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder(style.bold("Impact")).append("\n\n");
        for (Topic topic : topics) {
            String heading = topic.heading() + (topic.items().isEmpty() ? "." : ":");
            out.append(width.wrapLine("  " + (topic.severe() ? style.red(heading) : heading), ""))
                    .append('\n');
            topic.items().forEach(item -> out.append(render(item, style, width)).append('\n'));
        }
        return out.append('\n').toString();
    }

    /** A note that does not fit beside its subject starts a line of its own. */
    private static String render(Item item, AnsiStyle style, TextWidth width) {
        String subject = "    " + (item.position().isEmpty() ? "" : item.position() + ". ") + item.subject();
        if (item.note().isEmpty()) {
            return width.wrapLine(subject, "  ");
        }
        String note = style.faint("(" + item.note() + ")");
        String beside = width.wrapLine(subject + "  " + note, "  ");
        return beside.contains("\n")
                ? width.wrapLine(subject, "  ") + "\n" + width.wrapLine("      " + note, " ")
                : beside;
    }

    /** Returns the topics. There are none for a plan that only adds resources and has no impact. */
    public static List<Topic> topics(Plan plan, PlanDetail detail) {
        PlanImpact impact = PlanImpact.of(plan);
        if (impact.isEmpty()) {
            PlanSummary summary = PlanSummary.of(plan);
            if (plan.steps().isEmpty() || summary.change() + summary.destroy() == 0) {
                return List.of();
            } else if (impact.unplaceable().isEmpty()) {
                return List.of(Topic.plain("No node is drained, no service restarts, and no data is lost", List.of()));
            }
        }
        List<Address> overlapping = overlapping(plan, impact);
        // Leave out the hosts that a warning already reports as unread, so that they are not reported twice.
        Predicate<Address> isListed = Predicate.not(warnedOf(plan)::contains);
        PlanIndex index = new PlanIndex(plan);
        HostImpactView hosts = new HostImpactView(impact.hosts(), detail);
        RestartImpactView restarts = new RestartImpactView(impact);
        DataImpactView data = new DataImpactView(impact, detail);
        List<Topic> topics = new ArrayList<>(List.of(
                Topic.plain("Nodes drained, in this order", drains(impact, index, detail == PlanDetail.FULL)),
                Topic.warning("Hosts that reboot, with all that runs on them", restarts.reboots(/* certain= */ true)),
                Topic.warning(
                        "Hosts that may reboot, with all that runs on them", restarts.reboots(/* certain= */ false)),
                Topic.warning(
                        "Engines restarted without a drain",
                        restarts.undrainedEngines(
                                isListed.and(host -> !impact.poweredOff().contains(host)
                                        && !impact.uninstalled().contains(host)))),
                Topic.warning(
                        "Engines uninstalled",
                        addresses(impact.uninstalled(), "images, containers and volumes stay on the disk")),
                Topic.plain("Machines powered off", addresses(impact.poweredOff(), "")),
                Topic.warning("Standalone containers that are interrupted", hosts.interruptedContainers()),
                Topic.warning("Interrupted nodes that this topology does not manage", hosts.otherSwarms()),
                Topic.warning(
                        "Hosts that were not read",
                        addresses(
                                hosts.unread().stream().filter(isListed).toList(),
                                "any containers and volumes there may be affected too")),
                Topic.warning(
                        "Engines whose images may be hidden",
                        addresses(impact.hiddenImages(), "the files stay; undo the change to see them again")),
                Topic.warning("Ports in use that a firewall closes", HostImpactView.closedPorts(impact.closedPorts())),
                Topic.plain("Units that may restart or stop", restarts.units()),
                Topic.plain("Volumes that move", movedVolumes(impact, index)),
                Topic.warning(
                        "Volumes restored from a backup, without what was written since",
                        restoredVolumes(impact, index)),
                Topic.warning(
                        "Volumes whose data is replaced",
                        addresses(impact.replacedData(), "any present data is kept as an old copy")),
                Topic.warning("Volumes that are removed, and the way back to their data", data.waysBack()),
                Topic.warning(
                        "Snapshots that the next backup removes, because keep is shorter", data.doomedSnapshots()),
                Topic.plain("Services that may restart or stop", services(impact.services())),
                Topic.plain("Services whose tasks skep waits for", gracePeriods(impact, /* cutShort= */ false)),
                Topic.warning(
                        "Services whose tasks may be killed before their grace period ends",
                        gracePeriods(impact, /* cutShort= */ true)),
                Topic.warning("Services with tasks that no node can run", addresses(impact.unplaceable(), "")),
                Topic.warning(
                        "Services whose data may be corrupted",
                        addresses(overlapping, "start-first: two tasks write to a volume at once")),
                Topic.warning("Data that may be left behind on a node", leftBehind(impact.leavingData())),
                Topic.plain(
                        "Provider resources changed in place",
                        addresses(impact.providerUpdates(), "skep cannot know what that interrupts or erases"))));
        topics.removeIf(topic -> topic.items().isEmpty());
        if (!impact.swarm().complete()) {
            topics.add(Topic.warning(
                    "The swarm's list of services was not read, so others may be affected too", List.of()));
        }
        impact.quorum()
                .filter(quorum -> detail == PlanDetail.FULL || isReduced(quorum))
                .map(ImpactView::quorum)
                .ifPresent(topics::add);
        if (!data.losses().isEmpty()) {
            topics.add(Topic.warning("Lost for good", losses(data, hosts)));
        } else if (impact.leavingData().isEmpty()
                && overlapping.isEmpty()
                && impact.hosts().isEmpty()
                && impact.providerUpdates().isEmpty()
                && restoredVolumes(impact, index).isEmpty()) {
            topics.add(Topic.plain("Nothing is lost for good", List.of()));
        }
        return topics;
    }

    /**
     * Returns the hosts that one of the plan's warnings reports as unread. That warning already gives the cause, and
     * what may happen on the host.
     */
    private static Set<Address> warnedOf(Plan plan) {
        return plan.warnings().stream()
                .filter(EngineWarnings.SERVER_NOT_READ::matches)
                .flatMap(warning -> warning.tag().orElseThrow().resources().stream())
                .map(Address::parse)
                .collect(Collectors.toSet());
    }

    /** Returns the services whose start-first update lets the old and the new task write to one volume at once. */
    private static List<Address> overlapping(Plan plan, PlanImpact impact) {
        return impact.services().stream()
                .filter(service -> service.effects().contains(TaskStop.RESTART))
                .map(ServiceImpact::service)
                .filter(service -> Stream.ofNullable(plan.desired().get(service))
                        .anyMatch(desired -> VolumeWriters.overlap(desired.spec())))
                .toList();
    }

    /**
     * Lists the batches of nodes in order. Unless the view is {@code full}, a long run of similar batches becomes one
     * line.
     */
    private static List<Item> drains(PlanImpact impact, PlanIndex index, boolean full) {
        List<List<Drain>> batches = impact.drains();
        List<Item> items = new ArrayList<>();
        int start = 0;
        while (start < batches.size()) {
            List<Drain> batch = batches.get(start);
            int end = start + 1;
            while (!full && end < batches.size() && areAlike(impact, batches.get(end), batch)) {
                end++;
            }
            int length = end - start < SHORTEST_RUN ? 1 : end - start;
            List<String> names = batches.subList(start, start + length).stream()
                    .flatMap(List::stream)
                    .map(drain ->
                            ControlCharacters.escapeName(hostName(drain.node().host(), index)))
                    .toList();
            String pace = length == 1 ? "" : "; " + names.size() + " nodes, " + batch.size() + " at a time";
            String position = (start + 1) + (length == 1 ? "" : "-" + (start + length));
            items.add(new Item(
                    position, full ? String.join(", ", names) : abbreviate(names), purposes(impact, batch) + pace));
            start += length;
        }
        return items;
    }

    /**
     * Returns whether two batches may share a line. A batch with a manager never shares one with a batch of workers,
     * because the shortened list of names could hide the manager.
     */
    private static boolean areAlike(PlanImpact impact, List<Drain> first, List<Drain> second) {
        return first.size() == second.size()
                && purposes(impact, first).equals(purposes(impact, second))
                && first.stream().anyMatch(Drain::manager) == second.stream().anyMatch(Drain::manager);
    }

    /**
     * Returns a host's label, unless that is made up from an index and the host has another name. The label of {@code
     * host.worker[1]} is worker-1, which is often the name of {@code host.worker[0]}.
     */
    private static String hostName(Address host, PlanIndex index) {
        boolean isCounted = host.key().filter(key -> !key.startsWith("\"")).isPresent();
        Entries values = index.spec(host).orElse(Entries.NONE).overlaidWith(index.before(host));
        return isCounted && values.get("name") instanceof Value.Text(String name) && !name.equals(host.label())
                ? name + " (" + host + ")"
                : host.label();
    }

    private static String abbreviate(List<String> names) {
        return names.size() <= MAX_NAMES
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMES - 2)) + ", " + (names.size() - MAX_NAMES + 1) + " more, "
                        + names.getLast();
    }

    private static String purposes(PlanImpact impact, List<Drain> batch) {
        return batch.stream()
                .sorted(Comparator.comparing(Drain::purpose))
                .map(drain -> switch (drain.purpose()) {
                    case RESTART -> RestartImpactView.restartOf(impact, drain.node());
                    case REPLACE -> "replacement";
                    case REMOVE -> "removal";
                    case AVAILABILITY -> "stays drained";
                })
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static List<Item> services(List<ServiceImpact> services) {
        Map<String, List<Address>> byNote = new LinkedHashMap<>();
        services.stream()
                .sorted(Comparator.comparing(service -> service.effects().getFirst()))
                .forEach(service -> byNote.computeIfAbsent(note(service), _ -> new ArrayList<>())
                        .add(service.service()));
        return byNote.entrySet().stream()
                .flatMap(entry -> addresses(entry.getValue(), entry.getKey()).stream())
                .toList();
    }

    private static List<Item> gracePeriods(PlanImpact impact, boolean cutShort) {
        Map<Duration, List<Address>> byLength = new TreeMap<>(Comparator.reverseOrder());
        impact.services()
                .forEach(service -> service.gracePeriod()
                        .filter(period -> period.cutShort() == cutShort)
                        .ifPresent(period -> byLength.computeIfAbsent(period.length(), _ -> new ArrayList<>())
                                .add(service.service())));
        List<Item> items = new ArrayList<>();
        byLength.forEach((length, services) -> {
            String period = Durations.format(length.toNanos());
            String note = cutShort
                    ? "stop_grace_period is " + period
                    : "up to " + period + " each time, their stop_grace_period";
            items.addAll(addresses(services, note));
        });
        return items;
    }

    private static String note(ServiceImpact service) {
        TaskStop main = service.effects().getFirst();
        // A rolling update or a pause stops every task, so the other causes add nothing.
        boolean stopsEveryTask = main == TaskStop.RESTART || main == TaskStop.PAUSE;
        List<TaskStop> causes = stopsEveryTask ? List.of(main) : service.effects();
        String note = causes.stream().map(cause -> describe(cause, service)).collect(Collectors.joining("; "));
        return service.managed() ? note : note + "; not managed by skep";
    }

    private static String describe(TaskStop cause, ServiceImpact service) {
        List<String> changedAttributes = service.attributes();
        String rollouts = service.rollouts() > 1 ? service.rollouts() + " rolling updates" : "rolling update";
        String changed = String.join(", ", changedAttributes);
        return switch (cause) {
            case REMOVE -> "removed";
            case REPLACE -> "replaced, and down in between";
            case RESTART -> changedAttributes.isEmpty() ? rollouts : rollouts + ": " + changed;
            case PAUSE -> "paused for its volume";
            case RELOCATE ->
                changedAttributes.isEmpty()
                        ? "tasks on nodes that no longer meet the constraints"
                        : "new " + changed + ": a task stays if its node qualifies";
            case RESCHEDULE -> "tasks on nodes that go out of service";
            case DETACH -> "tasks that use a drained cluster volume";
            case SCALE_DOWN -> "scaled down";
        };
    }

    private static List<Item> movedVolumes(PlanImpact impact, PlanIndex index) {
        List<Item> items = new ArrayList<>();
        for (VolumeImpact volume : impact.volumes()) {
            if (volume.snapshot().isEmpty()) {
                String pauses = volume.services().isEmpty() ? "" : "; pauses " + String.join(", ", volume.services());
                String size = volume.bytes().map(Wording::bytes).orElse("size not known");
                String outage = volume.parked() ? "; the services are down until the last move" : "";
                items.add(new Item(route(volume, index) + pauses, size + outage));
            }
        }
        return items;
    }

    private static List<Item> restoredVolumes(PlanImpact impact, PlanIndex index) {
        List<Item> items = new ArrayList<>();
        for (VolumeImpact volume : impact.volumes()) {
            volume.snapshot().ifPresent(snapshot -> items.add(new Item(route(volume, index), snapshot)));
        }
        return items;
    }

    /** Returns a text such as {@code volume.db: alpha -> beta}. */
    private static String route(VolumeImpact volume, PlanIndex index) {
        List<String> hosts = volume.hosts().stream()
                .map(host -> hostName(Address.parse(host), index))
                .toList();
        return volume.address() + ": " + String.join(" -> ", hosts);
    }

    private static List<Item> leftBehind(List<ServiceImpact> services) {
        return services.stream()
                .map(service -> new Item(
                        service.service() + ": " + String.join(", ", service.stranded()),
                        service.effects().contains(TaskStop.REMOVE)
                                ? "stays on its node, unused"
                                : "a new task may start without it"))
                .toList();
    }

    /** Returns whether the plan lowers the margin, or a manager is down already. */
    private static boolean isReduced(QuorumMargin quorum) {
        return quorum.step().isPresent()
                || quorum.lowest().reachable() < quorum.lowest().managers();
    }

    private static Topic quorum(QuorumMargin quorum) {
        QuorumMargin.ManagerCount lowest = quorum.lowest();
        List<Item> items = quorum.step().stream()
                .map(step -> new Item(step, "first at this step"))
                .toList();
        boolean onlyShrinks = lowest.reachable() == lowest.managers()
                && lowest.managers() < quorum.before().managers();
        String managers = onlyShrinks
                ? Wording.count(lowest.managers(), "manager") + " instead of "
                        + quorum.before().managers()
                : lowest.reachable() + " of " + Wording.count(lowest.managers(), "manager") + " reachable";
        if (lowest.margin() >= 0) {
            String mayFail = lowest.margin() == 0 ? "no other" : lowest.margin() + " more";
            return Topic.plain(
                    "Lowest quorum margin is " + lowest.margin() + " (" + managers + "; " + mayFail + " may fail)",
                    items);
        }
        return Topic.warning(
                lowest.managers() == 1
                        ? "The swarm cannot be managed while its one manager is down"
                        : "The swarm has no quorum (" + managers + ")",
                items);
    }

    private static List<Item> losses(DataImpactView data, HostImpactView hosts) {
        List<PermanentLoss> losses = data.losses();
        List<Item> items = new ArrayList<>();
        for (LossKind kind : LossKind.values()) {
            List<PermanentLoss> ofKind =
                    losses.stream().filter(loss -> loss.kind() == kind).toList();
            List<Address> lost = ofKind.stream().map(PermanentLoss::address).toList();
            items.addAll(
                    switch (kind) {
                        case HOST ->
                            addresses(
                                    lost,
                                    lost.size() == 1
                                            ? "the machine and its disks"
                                            : lost.size() + " machines and their disks");
                        case LOCAL_VOLUMES -> lostVolumes(ofKind, "any data in these local volumes on those machines");
                        case ANONYMOUS_VOLUMES -> lostVolumes(ofKind, "Swarm removes it with the task's container");
                        case VOLUME -> lost.stream().map(data::lostVolume).toList();
                        case OLD_COPIES -> lostVolumes(ofKind, "old copies");
                        case SNAPSHOTS -> data.lostSnapshots();
                        case CONTENT -> addresses(lost, "any content that skep did not write");
                        case SECRET -> addresses(lost, "the value, unless you have a copy");
                        case SWARM -> addresses(lost, "its Raft data, certificate authority and join tokens");
                        case PROVIDER_RESOURCE ->
                            addresses(
                                    lost,
                                    "skep cannot know what "
                                            + (lost.size() == 1 ? "it holds or serves" : "they hold or serve"));
                        case CONTAINERS -> hosts.lostContainers();
                        case UNMANAGED_VOLUMES -> hosts.volumes();
                    });
        }
        return items;
    }

    private static List<Item> lostVolumes(List<PermanentLoss> losses, String note) {
        return losses.stream()
                .map(loss -> new Item(loss.address() + ": " + String.join(", ", loss.volumes()), note))
                .toList();
    }

    /** Formats the addresses as lines and returns an item for each line. Only the last item has the note. */
    private static List<Item> addresses(List<Address> addresses, String note) {
        List<String> lines = addresses.isEmpty() ? List.of() : AddressList.lines(addresses);
        return IntStream.range(0, lines.size())
                .mapToObj(index -> new Item(lines.get(index), index == lines.size() - 1 ? note : ""))
                .toList();
    }
}
