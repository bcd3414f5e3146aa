package io.skep.cli.starter;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.text.Wording;
import io.skep.swarm.stack.adapt.DataGroup.HostPath;
import io.skep.swarm.stack.adapt.HostPorts;
import io.skep.swarm.stack.propose.AdaptedStack;
import io.skep.swarm.stack.propose.GroupedNotes;
import io.skep.swarm.stack.propose.StackAdapter;
import io.skep.swarm.stack.propose.StackRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements {@code skep init -compose}. It writes a new topology that deploys a Compose project, or adds the project
 * to an existing topology. It overwrites no file, and contacts no host.
 */
public record ComposeStarter(Path directory, Map<String, String> environment) {
    private static final int MAX_LISTED_HOSTS = 5;

    /**
     * What was written.
     *
     * @param contents what the topology holds, as phrases
     * @param notes what differs from the Compose file
     * @param warnings what a plan will warn of
     * @param tasks what the user must do for the application to work. A task's further lines are for copying.
     */
    public record StarterReport(
            String file,
            String composeFile,
            List<String> contents,
            List<GroupedNotes> notes,
            List<String> warnings,
            List<String> tasks) {

        StarterReport(String file, AdaptedStack stack, List<String> contents, List<String> tasks) {
            this(file, stack.composeFiles().getFirst(), contents, notes(file, stack), stack.warnings(), tasks);
        }

        private static List<GroupedNotes> notes(String file, AdaptedStack stack) {
            List<GroupedNotes> notes = new ArrayList<>(stack.notes());
            if (!stack.closedPorts().isEmpty()) {
                notes.add(GroupedNotes.aboutProject("To open a port, see " + file + ", or delete it and add -open."));
            }
            return notes;
        }
    }

    /** Writes a first topology, or nothing if it fails with {@link UserError}. */
    public StarterReport write(String file, StackRequest request, List<StarterHost> hosts) {
        StarterHost firstHost = hosts.getFirst();
        AdaptedStack stack = adapt(request, /* hasFirewalls= */ true);
        StarterTopology topology = new StarterTopology(stack, hosts);
        writeNew(file, topology.text());

        List<String> contents = new ArrayList<>();
        contents.add("the stack " + stack.name() + " on " + describe(hosts));
        contents.addAll(siteContents(stack, topology));
        contents.addAll(dataContents(stack, topology.home()));
        List<String> tasks = new ArrayList<>();
        firstHost.driver().flatMap(StarterDriver::setupTask).ifPresent(tasks::add);
        firstHost.driver().flatMap(driver -> driver.quotaTask(hosts.size())).ifPresent(tasks::add);
        tasks.addAll(copyTasks(stack, topology.home()));
        tasks.addAll(edgeTasks(stack, topology.home()));
        tasks.addAll(dnsTasks(stack, topology.proxyHosts()));
        return new StarterReport(file, stack, contents, tasks);
    }

    /**
     * Adds the project to the directory's topology in a file of its own. Returns empty if there is no topology.
     *
     * @param requestedFile the file to write, instead of one that is named after the stack
     * @param declared evaluates the topology, as far as that needs no input
     */
    public Optional<StarterReport> add(
            Optional<String> requestedFile,
            StackRequest request,
            List<BlockType> types,
            Supplier<Collection<Resource>> declared) {
        return ExistingTopology.in(directory, types).map(existing -> {
            // The topology's firewalls may be missing or open.
            AdaptedStack stack = adapt(request, /* hasFirewalls= */ false);
            requireNewName(existing, stack);
            new TakenPorts(declared.get())
                    .requireFree(
                            stack,
                            /* addsProxy= */ existing.proxy().isEmpty()
                                    && !stack.sites().isEmpty());
            return add(existing, stack, requestedFile.orElse(stack.name() + ".hcl"));
        });
    }

    private static void requireNewName(ExistingTopology existing, AdaptedStack stack) {
        if (existing.hasStack(stack.label(), stack.name())) {
            throw new UserError("The topology already has the stack " + stack.name()
                    + ". After an edit of its Compose file, run: skep apply\nIf this is another application, give "
                    + stack.composeFiles().getFirst()
                    + " a top-level \"name\" of its own, or set COMPOSE_PROJECT_NAME.");
        }
    }

    private StarterReport add(ExistingTopology existing, AdaptedStack stack, String file) {
        List<StarterHost> hosts = existing.hosts();
        StarterTopology topology = new StarterTopology(stack, hosts);
        String text = topology.additionTo(existing);
        writeNew(file, text);

        List<String> contents = new ArrayList<>(List.of("the stack " + stack.name() + " on the topology's hosts"));
        List<String> tasks = new ArrayList<>();
        if (text.contains("host." + ExistingTopology.UNKNOWN_HOST)) {
            tasks.add("In " + file + ", replace host." + ExistingTopology.UNKNOWN_HOST + " with one of your hosts.");
        }
        Optional<Block> proxy = existing.proxy();
        if (proxy.isPresent()) {
            if (!stack.sites().isEmpty()) {
                tasks.add("Add this to the sites of " + proxy.get().title() + " in "
                        + proxy.get().range().file() + ":"
                        + stack.sites().stream()
                                .map(site -> "\n" + topology.siteEntry(site))
                                .collect(Collectors.joining()));
            }
        } else if (!stack.sites().isEmpty()) {
            contents.addAll(siteContents(stack, topology));
            tasks.add(firewallTask("the firewall of " + labels(topology.proxyHosts()), StarterTopology.PROXY_PORTS));
        }
        if (!stack.openPorts().isEmpty()) {
            tasks.add(firewallTask("each host's firewall", stack.openPorts()));
        }
        if (!topology.labels().isEmpty()) {
            tasks.add("Add this line to the swarm block of " + topology.home().label() + ":\n" + topology.labels());
        }
        contents.addAll(dataContents(stack, topology.home()));
        tasks.addAll(copyTasks(stack, topology.home()));
        tasks.addAll(edgeTasks(stack, topology.home()));
        boolean hasSeveral = proxy.isPresent()
                ? existing.hasSeveralProxies()
                : topology.proxyHosts().size() > 1;
        tasks.addAll(dnsTask(stack, hasSeveral ? "each of the proxy's hosts." : "the proxy's host."));
        return new StarterReport(file, stack, contents, tasks);
    }

    private AdaptedStack adapt(StackRequest request, boolean hasFirewalls) {
        return StackAdapter.adapt(
                new ReferencedFiles(directory, environment, new ArrayList<>()), request, hasFirewalls);
    }

    private void writeNew(String file, String text) {
        GeneratedFiles files = new GeneratedFiles(directory);
        files.requireAbsent(file);
        files.write(file, GeneratedFiles.format(file, text));
    }

    private static String describe(List<StarterHost> hosts) {
        List<StarterHost> managers =
                hosts.stream().filter(StarterHost::isManager).toList();
        List<StarterHost> workers =
                hosts.stream().filter(host -> !host.isManager()).toList();
        return counted(managers, "manager")
                + (workers.isEmpty() ? "" : " and " + counted(workers, "worker"))
                + (hosts.size() == 1 ? ", with a firewall" : ", each with a firewall");
    }

    private static String counted(List<StarterHost> hosts, String role) {
        return Wording.count(hosts.size(), role) + " (" + labels(hosts) + ")";
    }

    private static String labels(List<StarterHost> hosts) {
        return Wording.list(hosts.stream().map(StarterHost::label).toList(), MAX_LISTED_HOSTS);
    }

    private static List<String> siteContents(AdaptedStack stack, StarterTopology topology) {
        String routes = stack.sites().stream()
                .map(site -> site.domain() + " to " + site.service() + ":" + site.port())
                .collect(Collectors.joining(", "));
        return routes.isEmpty()
                ? List.of()
                : List.of("a proxy on " + labels(topology.proxyHosts()) + " that sends " + routes);
    }

    private static List<String> dataContents(AdaptedStack stack, StarterHost host) {
        List<String> contents = new ArrayList<>();
        List<String> volumes =
                stack.data().stream().flatMap(group -> group.volumes().stream()).toList();
        if (!volumes.isEmpty()) {
            contents.add(named("volume", volumes) + " on " + host.label() + ", with no backup yet");
        }
        List<String> directories =
                paths(stack).filter(HostPath::startsEmpty).map(HostPath::path).toList();
        if (!directories.isEmpty()) {
            contents.add(named("directory", directories) + " on " + host.label() + ", created empty if missing");
        }
        return contents;
    }

    private static String named(String noun, List<String> names) {
        return "the " + Wording.plural(names.size(), noun) + " " + String.join(", ", names);
    }

    private static Stream<HostPath> paths(AdaptedStack stack) {
        return stack.data().stream().flatMap(group -> group.paths().stream());
    }

    private static String firewallTask(String firewall, List<String> ports) {
        return "Add this line to " + firewall + ", and the ports to a cloud driver's open_ports:\nallow { ports = "
                + StarterTopology.list(ports) + " }";
    }

    /** Tells the user to bring the files that a service mounts to the host where the service will run. */
    private static List<String> copyTasks(AdaptedStack stack, StarterHost host) {
        String copies = paths(stack)
                .flatMap(path -> path.localData().map(local -> "\n" + local + " to " + path.path()).stream())
                .collect(Collectors.joining());
        String missing = paths(stack)
                .filter(path -> !path.startsEmpty() && path.localData().isEmpty())
                .map(HostPath::path)
                .collect(Collectors.joining(", "));
        List<String> tasks = new ArrayList<>();
        if (!copies.isEmpty()) {
            tasks.add("Stop the application, and copy this data with its owners to " + host.label()
                    + ". A service cannot start without its data." + copies);
        }
        if (!missing.isEmpty()) {
            tasks.add("Provide " + missing + " on " + host.label() + ". A service cannot start without its files.");
        }
        return tasks;
    }

    private static List<String> edgeTasks(AdaptedStack stack, StarterHost host) {
        String names =
                stack.edgeServices().stream().map(HostPorts.EdgeService::name).collect(Collectors.joining(", "));
        return names.isEmpty()
                ? List.of()
                : List.of("Point your DNS records at " + host.address().orElse(host.label())
                        + ". Only that host serves " + names + ", which keeps the clients' IP addresses visible.");
    }

    private static List<String> dnsTasks(AdaptedStack stack, List<StarterHost> proxies) {
        List<String> addresses =
                proxies.stream().flatMap(host -> host.address().stream()).toList();
        if (proxies.size() == 1) {
            return dnsTask(stack, (addresses.isEmpty() ? "the address that apply prints" : addresses.getFirst()) + ".");
        } else if (addresses.isEmpty()) {
            return dnsTask(stack, "each of the site_addresses that apply prints.");
        }
        return dnsTask(
                stack,
                addresses.stream()
                        .map(ComposeStarter::ipAddress)
                        .collect(Collectors.joining(", ", "each of these addresses:\n", "")));
    }

    /** A domain cannot have several CNAME records, so a server's name does not do. */
    private static String ipAddress(String address) {
        return address.matches("[\\d.]+|.*:.*") ? address : "the address of " + address;
    }

    private static List<String> dnsTask(AdaptedStack stack, String target) {
        String domains = stack.sites().stream()
                .map(site -> site.domain().replace("http://", ""))
                .collect(Collectors.joining(", "));
        return domains.isEmpty() ? List.of() : List.of("In DNS, point " + domains + " at " + target);
    }
}
