package io.skep.drivers.jclouds;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.jclouds.Constants;
import org.jclouds.ContextBuilder;
import org.jclouds.compute.ComputeService;
import org.jclouds.compute.ComputeServiceContext;
import org.jclouds.compute.RunNodesException;
import org.jclouds.compute.domain.ComputeMetadata;
import org.jclouds.compute.domain.NodeMetadata;
import org.jclouds.compute.domain.TemplateBuilder;
import org.jclouds.compute.options.TemplateOptions;
import org.jclouds.logging.jdk.config.JDKLoggingModule;
import org.jclouds.openstack.nova.v2_0.NovaApi;
import org.jclouds.openstack.nova.v2_0.compute.options.NovaTemplateOptions;
import org.jclouds.openstack.nova.v2_0.domain.Server;
import org.jclouds.openstack.nova.v2_0.domain.regionscoped.RegionAndId;
import org.jclouds.openstack.nova.v2_0.features.ServerApi;

/** Machines through the compute service that jclouds has for every cloud. */
record ComputeServiceNodes(JcloudsProvider provider, ComputeService service, UserDataOption start) implements NodeService {

    /** Opens a cloud for whom the environment names; nothing is asked yet. */
    static NodeService open(JcloudsProvider provider, Optional<String> endpoint, Map<String, String> environment) {
        SilentLoggingModule.keep();
        Properties properties = provider.properties(environment);
        // After a gateway's error jclouds would ask for a machine once more, and get a second one.
        properties.setProperty(Constants.PROPERTY_MAX_RETRIES, "0");
        ContextBuilder builder = ContextBuilder.newBuilder(provider.id())
                .credentials(provider.identity(environment), provider.credential(environment))
                .modules(List.of(new JDKLoggingModule()))
                .overrides(properties);
        endpoint.or(() -> provider.endpoint(environment)).ifPresent(builder::endpoint);
        return new ComputeServiceNodes(
                provider, builder.buildView(ComputeServiceContext.class).getComputeService(), UserDataOption.OF_CLOUDS);
    }

    @Override
    public List<CloudNode> list() throws RemoteException {
        try {
            List<CloudNode> nodes = service.listNodesDetailsMatching(node -> true).stream()
                    .filter(node -> node.getStatus() != NodeMetadata.Status.TERMINATED)
                    .map(ComputeServiceNodes::read)
                    .toList();
            // A list that is refused with 404 is an empty one to jclouds; no cloud is without sizes of machines.
            if (nodes.isEmpty() && service.listHardwareProfiles().isEmpty()) {
                throw new RemoteException(
                        "The provider " + provider.id()
                                + " answers with no machines and no sizes of machines: is the endpoint right?",
                        false);
            }
            return nodes;
        } catch (RuntimeException failed) {
            throw JcloudsErrors.of(provider, "list its machines", failed);
        }
    }

    private static CloudNode read(NodeMetadata node) {
        return new CloudNode(
                node.getId(),
                Optional.ofNullable(node.getName()).orElse(""),
                switch (node.getStatus()) {
                    case RUNNING -> CloudNode.State.RUNNING;
                    case SUSPENDED -> CloudNode.State.STOPPED;
                    case ERROR, TERMINATED -> CloudNode.State.FAILED;
                    case PENDING, UNRECOGNIZED -> CloudNode.State.COMING;
                },
                Map.copyOf(node.getUserMetadata()),
                node.getPublicAddresses().stream().findFirst(),
                node.getPrivateAddresses().stream().findFirst());
    }

    @Override
    public void make(String name, Map<String, String> metadata, String userData, JcloudsSettings settings)
            throws RemoteException {
        try {
            TemplateOptions options = service.templateOptions()
                    .nodeNames(List.of(name))
                    .userMetadata(metadata)
                    // None: jclouds would open them to everybody.
                    .inboundPorts();
            if (!settings.texts("security_groups").isEmpty()) {
                options.securityGroups(settings.texts("security_groups"));
            }
            if (!settings.texts("networks").isEmpty()) {
                options.networks(settings.texts("networks"));
            }
            start.tell(options, userData);
            service.createNodesInGroup(
                    "skep", 1, template(settings).options(options).build());
        } catch (RunNodesException | RuntimeException failed) {
            if (failed instanceof UserError wrong) {
                throw wrong;
            }
            throw JcloudsErrors.of(provider, "make the machine " + name, failed);
        }
    }

    private TemplateBuilder template(JcloudsSettings settings) {
        TemplateBuilder template = service.templateBuilder();
        settings.text("region").ifPresent(template::locationId);
        String image = settings.text("image").orElse("");
        template.fromImage(chosen("image", image, service.listImages()));
        Optional<String> hardware = settings.text("hardware");
        if (hardware.isPresent()) {
            template.fromHardware(chosen("hardware", hardware.get(), service.listHardwareProfiles()));
        } else {
            template.smallest().minCores(settings.cpus()).minRam(settings.memoryInMegabytes());
        }
        return template;
    }

    /** What is written by id or name, or the last by name of those that fit a pattern. */
    private static <T extends ComputeMetadata> T chosen(String kind, String written, Set<T> all) {
        Pattern pattern = Pattern.compile("\\Q" + written.replace("*", "\\E.*\\Q") + "\\E");
        return all.stream()
                .filter(each -> written.equals(each.getId())
                        || written.equals(each.getProviderId())
                        || (each.getName() != null
                                && pattern.matcher(each.getName()).matches()))
                .max(Comparator.comparing(
                        each -> Optional.ofNullable(each.getName()).orElse("")))
                .orElseThrow(() -> new UserError("The cloud has no " + kind + " \"" + written + "\"."));
    }

    @Override
    public void start(String id) throws RemoteException {
        try {
            if (!startedOnNova(id)) {
                service.resumeNode(id);
            }
        } catch (RuntimeException failed) {
            throw JcloudsErrors.of(provider, "start the machine " + id, failed);
        }
    }

    /** To jclouds a server that was shut down is a suspended one, which Nova refuses to resume. */
    private boolean startedOnNova(String id) {
        if (!(service.templateOptions() instanceof NovaTemplateOptions)) {
            return false;
        }
        RegionAndId server = RegionAndId.fromSlashEncoded(id);
        ServerApi servers = service.getContext().unwrapApi(NovaApi.class).getServerApi(server.getRegion());
        Server now = servers.get(server.getId());
        if (now == null || now.getStatus() != Server.Status.SHUTOFF) {
            return false;
        }
        servers.start(server.getId());
        return true;
    }

    @Override
    public void destroy(String id) throws RemoteException {
        try {
            service.destroyNode(id);
        } catch (RuntimeException failed) {
            throw JcloudsErrors.of(provider, "destroy the machine " + id, failed);
        }
    }
}
