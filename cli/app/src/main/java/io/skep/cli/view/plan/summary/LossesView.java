package io.skep.cli.view.plan.summary;

import io.skep.cli.impact.PermanentLoss;
import io.skep.cli.impact.ShippedResources;
import io.skep.cli.view.plan.summary.ImpactView.Item;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.effect.LossKind;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Lists what a plan deletes for good, with the user's own data first. */
record LossesView(PlanIndex index, DataImpactView data, HostImpactView hosts) {

    List<Item> items() {
        List<Item> items = new ArrayList<>();
        for (LossKind kind : Stream.of(LossKind.values())
                .sorted(Comparator.comparingInt(LossesView::rank))
                .toList()) {
            items.addAll(itemsOf(kind));
            if (kind == LossKind.HOST) {
                items.addAll(volumesOfModules());
            }
        }
        return items;
    }

    private static int rank(LossKind kind) {
        return switch (kind) {
            case VOLUME -> 0;
            case LOCAL_VOLUMES, ANONYMOUS_VOLUMES, OLD_COPIES, SNAPSHOTS -> 1;
            case UNMANAGED_VOLUMES, CONTAINERS, CONTENT, PROVIDER_RESOURCE -> 2;
            case HOST -> 3;
            case SECRET, SWARM -> 4;
        };
    }

    private List<PermanentLoss> lossesOf(LossKind kind) {
        return data.losses().stream().filter(loss -> loss.kind() == kind).toList();
    }

    private List<Item> itemsOf(LossKind kind) {
        List<PermanentLoss> losses = lossesOf(kind);
        List<Address> lost = losses.stream().map(PermanentLoss::address).toList();
        if (lost.isEmpty()) {
            return List.of();
        }
        return switch (kind) {
            case HOST ->
                List.of(new Item(
                        HostList.of(lost, index),
                        lost.size() == 1 ? "the machine and its disks" : lost.size() + " machines and their disks"));
            case LOCAL_VOLUMES ->
                volumesOfServices(
                        losses.stream().filter(loss -> moduleOf(loss).isEmpty()).toList(),
                        "any data in these local volumes on the deleted machines");
            case ANONYMOUS_VOLUMES -> volumesOfServices(losses, "Swarm removes it with the task's container");
            case VOLUME -> lost.stream().map(this::volume).toList();
            case OLD_COPIES ->
                losses.stream()
                        .map(loss -> new Item(loss.address() + ": " + String.join(", ", loss.volumes()), "old copies"))
                        .toList();
            case SNAPSHOTS -> data.lostSnapshots();
            case CONTENT -> ImpactView.addresses(lost, "any content that skep did not write");
            case SECRET -> ImpactView.addresses(lost, "the value, unless you have a copy");
            case SWARM -> List.of(new Item("the swarm", "its Raft data, certificate authority and join tokens"));
            case PROVIDER_RESOURCE ->
                ImpactView.addresses(
                        lost,
                        "skep cannot know what " + (lost.size() == 1 ? "it holds or serves" : "they hold or serve"));
            case CONTAINERS -> hosts.lostContainers();
            case UNMANAGED_VOLUMES -> hosts.volumes();
        };
    }

    private Item volume(Address volume) {
        String subject = LocalVolumeSpec.ifLocal(index.before(volume))
                .map(spec -> "volume " + spec.name() + " on " + HostList.nameOf(spec.hostAddress(), index))
                .orElse(volume.toString());
        return new Item(subject, data.whatIsLost(volume));
    }

    private static List<Item> volumesOfServices(List<PermanentLoss> losses, String note) {
        return losses.stream()
                .map(loss -> new Item(
                        ObjectNames.dockerName(loss.address()) + ": " + String.join(", ", loss.volumes()), note))
                .toList();
    }

    /** The services of a shipped module share their volumes. */
    private List<Item> volumesOfModules() {
        Map<Address, Set<String>> volumes = new TreeMap<>();
        for (PermanentLoss loss : lossesOf(LossKind.LOCAL_VOLUMES)) {
            moduleOf(loss)
                    .ifPresent(module -> volumes.computeIfAbsent(module, _ -> new TreeSet<>())
                            .addAll(loss.volumes()));
        }
        List<Item> items = new ArrayList<>();
        volumes.forEach((module, names) ->
                items.add(new Item(module + ": " + String.join(", ", names), "its volumes on those machines")));
        return items;
    }

    private Optional<Address> moduleOf(PermanentLoss loss) {
        return new ShippedResources(index).moduleOf(loss.address());
    }
}
