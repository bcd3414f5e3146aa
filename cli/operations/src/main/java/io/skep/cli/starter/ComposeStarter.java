package io.skep.cli.starter;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.text.Wording;
import io.skep.swarm.stack.adapt.DataGroup.HostPath;
import io.skep.swarm.stack.propose.AdaptedStack;
import io.skep.swarm.stack.propose.SiteRequest;
import io.skep.swarm.stack.propose.StackAdapter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Implements {@code skep init -compose}. It writes a new topology that deploys a Compose project, or adds the project
 * to an existing topology. It overwrites no file, and contacts no host.
 */
public record ComposeStarter(Path directory, Map<String, String> environment) {

    /**
     * What was written.
     *
     * @param contents what the topology holds, as phrases
     * @param notes what differs from the Compose file
     * @param tasks what the user must do for the application to work
     */
    public record StarterReport(
            String file, String composeFile, List<String> contents, List<String> notes, List<String> tasks) {}

    /** Writes a first topology, or nothing if it fails with {@link UserError}. */
    public StarterReport write(String file, List<String> composeFiles, List<String> sites, List<StarterHost> hosts) {
        StarterHost firstHost = hosts.getFirst();
        AdaptedStack stack = adapt(composeFiles, sites);
        StarterTopology topology = new StarterTopology(stack, hosts);
        writeNew(file, topology.text());

        List<String> contents = new ArrayList<>();
        contents.add("the stack " + stack.name() + " on " + Wording.count(hosts.size(), "host")
                + " with a firewall, including "
                + Wording.count(hosts.stream().filter(StarterHost::isManager).count(), "manager"));
        contents.addAll(siteContents(stack, topology));
        contents.addAll(dataContents(topology));
        List<String> tasks = new ArrayList<>();
        firstHost.driver().flatMap(StarterDriver::setupTask).ifPresent(tasks::add);
        firstHost.driver().flatMap(driver -> driver.quotaTask(hosts.size())).ifPresent(tasks::add);
        tasks.addAll(copyTasks(topology));
        tasks.addAll(edgeTasks(stack, topology.edgeHost()));
        tasks.addAll(dnsTasks(stack, topology.proxyHosts()));
        return new StarterReport(file, stack.composeFiles().getFirst(), contents, stack.notes(), tasks);
    }

    /**
     * Adds the project to the directory's topology in a file of its own. Returns empty if there is no topology.
     *
     * @param requestedFile the file to write, instead of one that is named after the stack
     */
    public Optional<StarterReport> add(
            Optional<String> requestedFile, List<String> composeFiles, List<String> sites, List<BlockType> types) {
        return ExistingTopology.in(directory, types).map(existing -> {
            AdaptedStack stack = adapt(composeFiles, sites);
            return add(existing, stack, requestedFile.orElse(stack.name() + ".hcl"));
        });
    }

    private StarterReport add(ExistingTopology existing, AdaptedStack stack, String file) {
        if (existing.hasStack(stack.label(), stack.name())) {
            throw new UserError("The topology already has the stack " + stack.name()
                    + ". After an edit of its Compose file, run: skep apply\nIf this is another application, give "
                    + stack.composeFiles().getFirst()
                    + " a top-level \"name\" of its own, or set COMPOSE_PROJECT_NAME.");
        }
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
            stack.sites()
                    .forEach(site -> tasks.add(
                            "Add this line to the sites of " + proxy.get().title() + " in "
                                    + proxy.get().range().file() + ":\n    " + topology.siteEntry(site)));
        } else if (!stack.sites().isEmpty()) {
            contents.addAll(siteContents(stack, topology));
            tasks.add(firewallTask("the firewall of " + proxyLabels(topology), StarterTopology.PROXY_PORTS));
        }
        if (!stack.publicPorts().isEmpty()) {
            tasks.add(firewallTask("each host's firewall", stack.publicPorts()));
        }
        for (StarterHost host : hosts) {
            if (!topology.labels(host).isEmpty()) {
                tasks.add("Add this label to the swarm block of " + host.label() + ":\n    " + topology.labels(host));
            }
        }
        contents.addAll(dataContents(topology));
        tasks.addAll(copyTasks(topology));
        tasks.addAll(edgeTasks(stack, topology.edgeHost()));
        boolean hasSeveral = proxy.isPresent()
                ? existing.hasSeveralProxies()
                : topology.proxyHosts().size() > 1;
        tasks.addAll(hasSeveral ? recordForEach(stack, "of the proxy's hosts") : oneRecord(stack, "the proxy's host"));
        return new StarterReport(file, stack.composeFiles().getFirst(), contents, stack.notes(), tasks);
    }

    private AdaptedStack adapt(List<String> composeFiles, List<String> sites) {
        return StackAdapter.adapt(
                new ReferencedFiles(directory, environment, Map.of(), new ArrayList<>()),
                composeFiles,
                sites.stream().map(SiteRequest::parse).toList());
    }

    private void writeNew(String file, String text) {
        GeneratedFiles files = new GeneratedFiles(directory);
        files.requireAbsent(file);
        files.write(file, GeneratedFiles.format(file, text));
    }

    private static String proxyLabels(StarterTopology topology) {
        return String.join(
                ", ", topology.proxyHosts().stream().map(StarterHost::label).toList());
    }

    private static List<String> siteContents(AdaptedStack stack, StarterTopology topology) {
        return stack.sites().stream()
                .map(site -> "the site " + site.domain() + " on " + proxyLabels(topology) + ", served by "
                        + site.service() + ":" + site.port())
                .toList();
    }

    private static List<String> dataContents(StarterTopology topology) {
        List<String> contents = new ArrayList<>();
        topology.placement().forEach((group, host) -> {
            if (!group.volumes().isEmpty()) {
                contents.add("the " + Wording.plural(group.volumes().size(), "volume") + " "
                        + String.join(", ", group.volumes()) + " on " + host.label() + ", with a backup to fill in");
            }
            group.paths().stream()
                    .filter(HostPath::startsEmpty)
                    .forEach(path -> contents.add("the directory " + path.path() + " on " + host.label()
                            + ", empty unless that host has it"));
        });
        return contents;
    }

    private static String firewallTask(String firewall, List<String> ports) {
        return "Add this line to " + firewall + ", and the ports to a cloud driver's open_ports:\n    allow { ports = "
                + StarterTopology.list(ports) + " }";
    }

    /** Tells the user to bring the files that a service mounts to the host where the service will run. */
    private static List<String> copyTasks(StarterTopology topology) {
        List<String> tasks = new ArrayList<>();
        topology.placement().forEach((group, host) -> {
            for (HostPath path : group.paths()) {
                if (!path.startsEmpty()) {
                    tasks.add(copyTask(path, host));
                }
            }
        });
        return tasks;
    }

    private static String copyTask(HostPath path, StarterHost host) {
        String action = path.localData()
                .map(local -> "Stop what writes to " + local + ", and copy it with its owners to ")
                .orElse("Provide ");
        return action + path.path() + " on " + host.label() + ". Its service cannot start without it.";
    }

    private static List<String> edgeTasks(AdaptedStack stack, StarterHost host) {
        return stack.edgeServices().stream()
                .map(edge -> "Point your DNS records at " + host.address().orElse(host.label()) + ". The service "
                        + edge.name() + " answers only there, so that it sees its visitors' addresses.")
                .toList();
    }

    private static List<String> dnsTasks(AdaptedStack stack, List<StarterHost> proxies) {
        List<String> addresses =
                proxies.stream().flatMap(host -> host.address().stream()).toList();
        if (proxies.size() == 1) {
            return oneRecord(stack, addresses.isEmpty() ? "the address that apply prints" : addresses.getFirst());
        } else if (addresses.isEmpty()) {
            return recordForEach(stack, "of the site_addresses that apply prints");
        }
        return List.of(stack.sites().stream()
                .flatMap(site -> addresses.stream().map(address -> "\n    " + dnsRecord(site.domain(), address)))
                .collect(Collectors.joining("", "Create these DNS records:", "")));
    }

    /** A domain cannot have several CNAME records, so a server's name does not do. */
    private static String dnsRecord(String domain, String address) {
        if (address.contains(":")) {
            return domain + "  AAAA  " + address;
        }
        return domain + "  A  " + (address.matches("[\\d.]+") ? address : "(the address of " + address + ")");
    }

    private static List<String> recordForEach(AdaptedStack stack, String ofAddresses) {
        return stack.sites().stream()
                .map(site -> "Give " + site.domain() + " a DNS record for each " + ofAddresses + ".")
                .toList();
    }

    private static List<String> oneRecord(AdaptedStack stack, String address) {
        return stack.sites().stream()
                .map(site -> "Point the DNS record of " + site.domain() + " at " + address + ".")
                .toList();
    }
}
