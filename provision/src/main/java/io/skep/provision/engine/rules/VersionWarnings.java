package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.WarningType;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.engine.spec.VersionNote;
import io.skep.provision.facts.TopologyFacts.Log;
import io.skep.provision.facts.TopologyFacts.Network;
import io.skep.provision.facts.TopologyFacts.Service;
import io.skep.provision.warning.EngineWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of known problems with the engine versions in a plan. The problems are the {@link VersionNote}s. Each note's
 * {@link VersionNote.Topic} says when it matters, so that a plan shows only the notes that concern its swarm.
 */
public final class VersionWarnings implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<EngineMove> engines = context.addresses(Kinds.ENGINE).stream()
                .map(engine -> EngineMove.of(context, engine))
                .toList();
        List<Diagnostic> warnings = new ArrayList<>();
        for (VersionNote note : VersionNote.all()) {
            new Check(context, engines, note).warning().ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Decides whether one note concerns the plan. */
    private record Check(PlanContext context, List<EngineMove> engines, VersionNote note) {

        Optional<Diagnostic> warning() {
            return switch (note.topic()) {
                // A version that the topology names has already been warned of, at its line.
                case BROKEN -> fault(EngineWarnings.ENGINE_VERSION_BROKEN, engine -> !namesAffectedVersion(engine));
                case FAULT -> fault(EngineWarnings.ENGINE_VERSION_CAVEAT, EngineMove::inSwarm);
                case ROUTING_MESH ->
                    fault(EngineWarnings.ENGINE_VERSION_CAVEAT, EngineMove::inSwarm)
                            .filter(_ -> !services(Service::usesRoutingMesh).isEmpty());
                case OPEN_FILES -> openFiles();
                case SOCKET_CLIENTS -> socketClients();
                case ENCRYPTION -> encryption();
                case IPV6_OVERLAY ->
                    incompatible(
                            "Overlay network with an IPv6 subnet",
                            spec -> Network.of(spec).isOverlay()
                                    && Network.of(spec).hasIpv6Subnet(),
                            Kinds.NETWORK);
                case IMPLICIT_GATEWAY ->
                    incompatible(
                            "Network without a gateway",
                            spec -> Network.of(spec).lacksExternalGateway(),
                            Kinds.CONFIG_NETWORK);
                case INTERFACE_SYSCTLS ->
                    incompatible(
                            "Sysctl for one interface", spec -> Service.of(spec).setsInterfaceSysctl(), Kinds.SERVICE);
                case FLUENTD_ASYNC_CONNECT ->
                    incompatible(
                            "Removed log option",
                            spec -> Log.in(spec).options().known().entries().containsKey("fluentd-async-connect"),
                            Kinds.SERVICE,
                            Kinds.SWARM);
                case CONTAINERD_STORE, REFUSED_KEYS, SWARM_NFTABLES -> Optional.empty();
            };
        }

        private Optional<Diagnostic> fault(WarningType type, Predicate<EngineMove> concerned) {
            List<Address> affected = select(engine -> receives(engine) && concerned.test(engine));
            return affected.isEmpty()
                    ? Optional.empty()
                    : warning(type, affected, hosts(affected) + " will run " + versions() + ", with which");
        }

        private boolean namesAffectedVersion(EngineMove engine) {
            return engine.spec().version().known().filter(note::covers).isPresent();
        }

        /**
         * Warns that a newer containerd lowers the containers' limit of open files. A new node counts if other nodes
         * still have the higher limit, because their tasks can move to it.
         */
        private Optional<Diagnostic> openFiles() {
            boolean swarmHasOld = engines.stream()
                    .anyMatch(node ->
                            node.inSwarm() && ContainerdMove.of(context, node).hasOld());
            List<Address> affected = select(engine -> {
                ContainerdMove containerd = ContainerdMove.of(context, engine);
                return containerd.getsNewest()
                        && (containerd.hasOld() || (engine.joins() && swarmHasOld))
                        && !engine.spec().options().known().entries().containsKey("default-ulimits");
            });
            return affected.isEmpty()
                    ? Optional.empty()
                    : warning(
                            EngineWarnings.ENGINE_VERSION_CAVEAT,
                            affected,
                            "Docker's packages may bring containerd " + note.describeVersions() + " to "
                                    + hosts(affected) + ", with which");
        }

        private Optional<Diagnostic> socketClients() {
            List<Address> upgraded =
                    select(engine -> engine.inSwarm() && receives(engine) && entersWithout(engine, "min-api-version"));
            List<Address> clients = upgraded.isEmpty() ? List.of() : services(Service::mountsEngineSocket);
            return clients.isEmpty()
                    ? Optional.empty()
                    : warning(
                            EngineWarnings.ENGINE_INCOMPATIBLE,
                            clients,
                            "The socket is mounted by " + names(clients) + ". " + hosts(upgraded) + " will run "
                                    + versions() + ", with which");
        }

        private Optional<Diagnostic> encryption() {
            List<EngineMove> nodes =
                    engines.stream().filter(EngineMove::inSwarm).toList();
            List<Address> networks = networks(network -> network.encrypted().is(true));
            String inside =
                    hosts(select(node -> node.inSwarm() && node.versions().anyMatch(note::covers)));
            String outside =
                    hosts(select(node -> node.inSwarm() && node.versions().anyMatch(this::isOutside)));
            boolean splits = nodes.size() > 1 && !inside.isEmpty() && !outside.isEmpty() && !networks.isEmpty();
            boolean changes = nodes.stream().anyMatch(EngineMove::arrives)
                    || networks.stream().anyMatch(this::isCreated);
            return splits && changes
                    ? warning(
                            EngineWarnings.ENCRYPTED_NETWORK_SPLIT,
                            networks,
                            "This concerns " + names(networks) + ". During or after this plan, " + versions()
                                    + " runs on " + inside + ", and another version on " + outside + ", so")
                    : Optional.empty();
        }

        /**
         * Warns of the resources that do not work on the note's versions, if they or the versions are new. An upgrade
         * comes before the other changes of its plan, so it also meets the resources as they were.
         */
        private Optional<Diagnostic> incompatible(String summary, Predicate<Entries> test, String... kinds) {
            if (engines.stream().noneMatch(node -> node.inSwarm() && note.covers(node.after()))) {
                return Optional.empty();
            }
            boolean swarmEntersVersions =
                    engines.stream().anyMatch(node -> node.inSwarm() && receives(node) && enters(node));
            List<Address> concerned = Stream.of(kinds)
                    .flatMap(kind -> context.addresses(kind).stream())
                    .filter(address ->
                            swarmEntersVersions ? matchesBeforeOrAfter(address, test) : beginsToMatch(address, test))
                    .toList();
            return concerned.isEmpty()
                    ? Optional.empty()
                    : warning(
                                    EngineWarnings.ENGINE_INCOMPATIBLE,
                                    concerned,
                                    "This plan puts " + names(concerned) + " on " + versions() + ", with which")
                            .map(found -> found.withSummary(summary));
        }

        private boolean matchesBeforeOrAfter(Address address, Predicate<Entries> test) {
            return context.spec(address).filter(test).isPresent()
                    || (context.observed(address) instanceof Observed.Present present && test.test(present.values()));
        }

        private boolean beginsToMatch(Address address, Predicate<Entries> test) {
            if (context.spec(address).filter(test).isEmpty()) {
                return false;
            }
            return isCreated(address)
                    || (context.change(address) instanceof Change.Update update && !test.test(update.before()));
        }

        /** Returns whether the plan installs one of the note's versions on a host, or joins a host that has one. */
        private boolean receives(EngineMove engine) {
            return engine.arrives() && note.covers(engine.after());
        }

        /** Returns whether an engine, or else the swarm that it joins, comes from outside the note's versions. */
        private boolean enters(EngineMove engine) {
            return isOutside(engine.before())
                    || (engine.joins()
                            && engines.stream().anyMatch(node -> node.inSwarm() && isOutside(node.before())));
        }

        private boolean entersWithout(EngineMove engine, String option) {
            return enters(engine) && !engine.spec().options().known().entries().containsKey(option);
        }

        private boolean isOutside(String version) {
            return EngineVersion.isKnown(version) && !note.covers(version);
        }

        private boolean isCreated(Address address) {
            return context.change(address) instanceof Change.Create
                    || context.change(address) instanceof Change.Replace;
        }

        private List<Address> services(Predicate<Service> test) {
            return matching(Kinds.SERVICE, spec -> test.test(Service.of(spec)));
        }

        private List<Address> networks(Predicate<Network> test) {
            return matching(Kinds.NETWORK, spec -> test.test(Network.of(spec)));
        }

        private List<Address> matching(String kind, Predicate<Entries> test) {
            return context.addresses(kind).stream()
                    .filter(address -> context.spec(address).filter(test).isPresent())
                    .toList();
        }

        private String versions() {
            return "Docker Engine " + note.describeVersions();
        }

        private Optional<Diagnostic> warning(WarningType type, List<Address> concerned, String introduction) {
            return Optional.of(type.about(concerned, introduction + " " + note.effect() + " (" + note.source() + ").")
                    .withHint(note.remedy()));
        }

        private List<Address> select(Predicate<EngineMove> test) {
            return engines.stream().filter(test).map(EngineMove::address).toList();
        }

        private static String hosts(List<Address> addresses) {
            return Wording.list(addresses.stream().map(Address::label).toList(), /* limit= */ 6);
        }

        private static String names(List<Address> addresses) {
            return addresses.stream().map(Address::toString).collect(Collectors.joining(", "));
        }
    }
}
