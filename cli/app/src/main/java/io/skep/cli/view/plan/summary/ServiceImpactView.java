package io.skep.cli.view.plan.summary;

import io.skep.cli.impact.PlanImpact;
import io.skep.cli.impact.ServiceOutlook;
import io.skep.cli.impact.ShippedResources;
import io.skep.cli.view.plan.summary.ImpactView.Item;
import io.skep.cli.view.plan.summary.ImpactView.Topic;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.document.Durations;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.impact.ServiceFate;
import io.skep.swarm.impact.ServiceFate.Availability;
import io.skep.swarm.impact.ServiceImpact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says which services keep serving, and which will be down and while what. Every service has the name that Docker gives it. */
final class ServiceImpactView {

    private final List<ServiceOutlook> outlooks;

    /** No client reaches these, so they are named only if the plan interrupts nothing else. */
    private final List<Address> helpers;

    private final PlanIndex index;
    private final boolean full;

    /** What the services of one line have in common. Only {@code during} may hold the user's text. */
    private record Story(String during, String note) {}

    ServiceImpactView(PlanImpact impact, PlanIndex index, PlanDetail detail) {
        this.index = index;
        this.full = detail == PlanDetail.FULL;
        Set<String> helperNames = new ShippedResources(index).helperNames();
        Map<Boolean, List<ServiceOutlook>> byHelper = impact.outlooks().stream()
                .collect(Collectors.partitioningBy(outlook -> helperNames.contains(
                        ObjectNames.dockerName(outlook.service().service()))));
        this.outlooks = byHelper.getOrDefault(false, List.of());
        this.helpers = byHelper.getOrDefault(true, List.of()).stream()
                .filter(_ -> full || outlooks.isEmpty())
                .map(outlook -> outlook.service().service())
                .toList();
    }

    /** Returns the topics from the best news to the worst, which then stands nearest to the question. */
    List<Topic> topics() {
        List<Item> down = items(Availability.DOWN);
        // skep cannot know which services need each other.
        String serving = down.isEmpty() ? "Will keep serving" : "Will keep serving, unless it needs what is down";
        return List.of(
                Topic.plain("Helper services that may restart or stop", named(helpers, "they serve no clients")),
                Topic.plain("Jobs and idle services", items(Availability.NOT_SERVING)),
                Topic.plain(serving, items(Availability.SERVING)),
                Topic.warning("May be down", items(Availability.MAY_BE_DOWN)),
                Topic.warning("WILL BE DOWN", down),
                Topic.warning("Will be stopped and removed", items(Availability.REMOVED)));
    }

    /** A service stands under its worst fate, with a line for each outage that it has. */
    private List<Item> items(Availability availability) {
        Map<Story, List<String>> names = new LinkedHashMap<>();
        for (ServiceOutlook outlook : outlooks) {
            if (outlook.availability() == availability) {
                stories(outlook)
                        .forEach(story -> names.computeIfAbsent(story, _ -> new ArrayList<>())
                                .add(ObjectNames.dockerName(outlook.service().service())));
            }
        }
        List<Item> items = new ArrayList<>();
        names.forEach(
                (story, services) -> items.add(new Item(String.join(", ", services) + story.during(), story.note())));
        return items;
    }

    private List<Story> stories(ServiceOutlook outlook) {
        ServiceImpact service = outlook.service();
        return outlook.fates().stream()
                .filter(fate -> fate.availability() == outlook.availability())
                .limit(outlook.availability() == Availability.DOWN ? Long.MAX_VALUE : 1)
                .map(fate -> new Story(during(fate, service), note(fate, service)))
                .toList();
    }

    private String during(ServiceFate fate, ServiceImpact service) {
        if (fate != ServiceFate.WAITS_FOR_VOLUME && fate != ServiceFate.WAITS_FOR_NODE) {
            return "";
        }
        List<Address> hosts = service.serving().interruptedOn();
        return ", while " + HostList.of(hosts, index) + (hosts.size() == 1 ? " is" : " are") + " out of service";
    }

    private String note(ServiceFate fate, ServiceImpact service) {
        String note = describe(fate, service);
        if (service.managed()) {
            return note;
        }
        return (note.isEmpty() ? "" : note + "; ") + "not managed by skep";
    }

    private String describe(ServiceFate fate, ServiceImpact service) {
        return switch (fate) {
            case IDLE -> "not running now";
            case JOB_RUNS -> "will run";
            case JOB_INTERRUPTED -> "a run in progress may be stopped";
            case STARTS_FIRST -> rollingUpdate(service) + "; new tasks start first";
            case ROLLS -> rollingUpdate(service) + "; with fewer tasks meanwhile";
            case MOVES -> "started on another node before its own is drained";
            case SERVES_ELSEWHERE -> "from its other nodes";
            case SCALED_DOWN -> "with fewer replicas";
            case MAY_MOVE_WITH_GAP -> "briefly, if it has to move to another node";
            case UNKNOWN -> "its tasks may restart or stop";
            case STOPS_FIRST -> "briefly: " + rollingUpdate(service) + "; old tasks stop first";
            case MOVES_WITH_GAP -> "briefly, until started on another node";
            case RECREATED -> "until created again";
            case PAUSED -> "while skep works on its volume";
            case DETACHED -> "while its cluster volume is drained";
            case WAITS_FOR_VOLUME -> "its volume is there";
            case WAITS_FOR_NODE -> "no other node can run it";
            case LOSES_NODES -> "until there is a node that can run it";
            case SCALED_TO_ZERO -> "scaled to 0 replicas";
            case REMOVED -> "";
        };
    }

    private String rollingUpdate(ServiceImpact service) {
        String updates = service.rollouts() > 1 ? service.rollouts() + " rolling updates" : "rolling update";
        return full && !service.attributes().isEmpty()
                ? updates + " of " + String.join(", ", service.attributes())
                : updates;
    }

    /** Lists the services whose long grace period a step waits for, or may cut short. */
    List<Item> gracePeriods(boolean cutShort) {
        Map<Duration, List<Address>> byLength = new TreeMap<>(Comparator.reverseOrder());
        for (ServiceOutlook outlook : outlooks) {
            outlook.service()
                    .gracePeriod()
                    .filter(period -> period.cutShort() == cutShort)
                    .ifPresent(period -> byLength.computeIfAbsent(period.length(), _ -> new ArrayList<>())
                            .add(outlook.service().service()));
        }
        List<Item> items = new ArrayList<>();
        byLength.forEach((length, services) -> {
            String period = Durations.format(length.toNanos());
            String note = cutShort
                    ? "stop_grace_period is " + period
                    : "up to " + period + " each time, their stop_grace_period";
            items.addAll(named(services, note));
        });
        return items;
    }

    /** Returns one item that names the services, or none if there are none. */
    static List<Item> named(List<Address> services, String note) {
        String names = services.stream().map(ObjectNames::dockerName).collect(Collectors.joining(", "));
        return services.isEmpty() ? List.of() : List.of(new Item(names, note));
    }
}
