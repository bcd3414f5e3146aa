package io.skep.drivers.jclouds;

import com.google.common.util.concurrent.MoreExecutors;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jclouds.Constants;
import org.jclouds.ContextBuilder;
import org.jclouds.azurecompute.arm.compute.options.AzureTemplateOptions;
import org.jclouds.cloudstack.CloudStackApi;
import org.jclouds.cloudstack.compute.options.CloudStackTemplateOptions;
import org.jclouds.compute.ComputeService;
import org.jclouds.compute.ComputeServiceContext;
import org.jclouds.compute.RunNodesException;
import org.jclouds.compute.config.ComputeServiceProperties;
import org.jclouds.compute.domain.NodeMetadata;
import org.jclouds.compute.domain.Template;
import org.jclouds.compute.options.TemplateOptions;
import org.jclouds.concurrent.config.ExecutorServiceModule;
import org.jclouds.openstack.nova.v2_0.compute.options.NovaTemplateOptions;

/** Implements {@link NodeService} with jclouds' provider-independent {@link ComputeService}. */
record ComputeServiceNodes(
        JcloudsProvider provider, ComputeService service, UserDataOption userDataOption, JcloudsPacing pacing)
        implements NodeService {

    /** Creates a client for a cloud with the credentials in the environment. No request is sent yet. */
    static ComputeServiceNodes open(
            JcloudsProvider provider,
            Optional<String> endpoint,
            Map<String, String> environment,
            JcloudsPacing pacing) {
        JcloudsCallLog.disableLogging();
        Properties properties = provider.properties(environment);
        // After a gateway error, jclouds would repeat the create request and get a second machine.
        properties.setProperty(Constants.PROPERTY_MAX_RETRIES, "0");
        // By default, jclouds polls up to 20 times a second and waits only 30 seconds for a deletion.
        properties.setProperty(ComputeServiceProperties.POLL_INITIAL_PERIOD, "2000");
        properties.setProperty(ComputeServiceProperties.POLL_MAX_PERIOD, "15000");
        properties.setProperty(ComputeServiceProperties.TIMEOUT_NODE_TERMINATED, "600000");
        ContextBuilder builder = ContextBuilder.newBuilder(provider.id())
                .credentials(provider.identity(environment), provider.credential(environment))
                .modules(List.of(
                        new JcloudsCallLog(),
                        JcloudsRetryHandler.module(pacing),
                        // Requests stay on the calling thread, which reports their waits and can be interrupted.
                        new ExecutorServiceModule(MoreExecutors.newDirectExecutorService())))
                .overrides(properties);
        endpoint.or(() -> provider.endpoint(environment)).ifPresent(builder::endpoint);
        return new ComputeServiceNodes(
                provider,
                builder.buildView(ComputeServiceContext.class).getComputeService(),
                UserDataOption.DEFAULT,
                pacing);
    }

    @Override
    public List<CloudNode> list() throws RemoteException, InterruptedException {
        pacing.awaitResume();
        try {
            List<CloudNode> nodes = service.listNodesDetailsMatching(node -> true).stream()
                    .filter(node -> node.getStatus() != NodeMetadata.Status.TERMINATED)
                    .map(ComputeServiceNodes::toCloudNode)
                    .toList();
            // jclouds turns a 404 into an empty list. Every cloud has hardware profiles, so if there are none either,
            // the endpoint is wrong.
            if (nodes.isEmpty() && service.listHardwareProfiles().isEmpty()) {
                throw new RemoteException(
                        "Provider " + provider.id()
                                + " returned no machines and no hardware profiles. Check that the endpoint is correct.",
                        false);
            }
            return nodes;
        } catch (RuntimeException e) {
            throw JcloudsErrors.translate(provider, "list its machines", e);
        }
    }

    private static CloudNode toCloudNode(NodeMetadata node) {
        return new CloudNode(
                node.getId(),
                Optional.ofNullable(node.getProviderId()).orElse(node.getId()),
                Optional.ofNullable(node.getName()).orElse(""),
                switch (node.getStatus()) {
                    case RUNNING -> CloudNode.NodeStatus.RUNNING;
                    case SUSPENDED -> CloudNode.NodeStatus.STOPPED;
                    case ERROR, TERMINATED -> CloudNode.NodeStatus.FAILED;
                    case PENDING, UNRECOGNIZED -> CloudNode.NodeStatus.PENDING;
                },
                Map.copyOf(node.getUserMetadata()),
                node.getPublicAddresses().stream().findFirst(),
                node.getPrivateAddresses().stream().findFirst());
    }

    @Override
    public List<String> check(JcloudsSettings settings) throws RemoteException, InterruptedException {
        pacing.awaitResume();
        try {
            // This request tests the credentials, even if no setting is known yet.
            service.listHardwareProfiles();
            TemplateLookup lookup = new TemplateLookup(service, settings);
            if (settings.image().isEmpty()) {
                lookup.checkRegionAndHardware();
                return List.of();
            }
            return configureNetworking(lookup.resolve(options(settings)), settings);
        } catch (UserError e) {
            throw e;
        } catch (RuntimeException e) {
            RemoteException failure = JcloudsErrors.translate(provider, "check the account", e);
            if (JcloudsErrors.isDenied(e)) {
                throw new UserError(failure.getMessage() + ". Check " + provider.credentialVariables() + ".");
            }
            throw failure;
        }
    }

    @Override
    public void create(String name, Map<String, String> metadata, String userData, JcloudsSettings settings)
            throws RemoteException, InterruptedException {
        pacing.awaitResume();
        try {
            TemplateOptions options = options(settings).nodeNames(List.of(name)).userMetadata(metadata);
            userDataOption.setUserData(options, userData);
            Template template = new TemplateLookup(service, settings).resolve(options);
            configureNetworking(template, settings);
            Optional<NovaCalls> nova = NovaCalls.of(service);
            if (nova.isPresent()) {
                nova.get().create(name, template);
            } else {
                service.createNodesInGroup("skep", 1, template);
            }
        } catch (UserError e) {
            throw e;
        } catch (RunNodesException | RuntimeException e) {
            throw JcloudsErrors.shortage(settings, e)
                    .orElseGet(() -> JcloudsErrors.translate(provider, "create machine " + name, e));
        }
    }

    private TemplateOptions options(JcloudsSettings settings) {
        return service.templateOptions()
                .securityGroups(settings.securityGroups())
                .networks(settings.networks())
                // No ports: jclouds would open them to the whole internet.
                .inboundPorts();
    }

    /** Completes the template's options, and returns warnings. */
    private List<String> configureNetworking(Template template, JcloudsSettings settings) {
        return template.getOptions() instanceof CloudStackTemplateOptions options
                ? new CloudStackNetworking(service.getContext().unwrapApi(CloudStackApi.class))
                        .configure(options, template.getLocation().getId(), settings.publicAddress())
                : List.of();
    }

    @Override
    public Optional<String> fault(String id) throws RemoteException, InterruptedException {
        pacing.awaitResume();
        try {
            return NovaCalls.of(service).flatMap(nova -> nova.fault(id));
        } catch (RuntimeException e) {
            throw JcloudsErrors.translate(provider, "read machine " + id, e);
        }
    }

    @Override
    public void start(String id) throws RemoteException, InterruptedException {
        pacing.awaitResume();
        try {
            Optional<NovaCalls> nova = NovaCalls.of(service);
            if (nova.isPresent()) {
                nova.get().start(id);
            } else {
                service.resumeNode(id);
            }
        } catch (RuntimeException e) {
            throw JcloudsErrors.translate(provider, "start machine " + id, e);
        }
    }

    @Override
    public void destroy(String id) throws RemoteException, InterruptedException {
        pacing.awaitResume();
        try {
            service.destroyNode(id);
        } catch (RuntimeException e) {
            throw JcloudsErrors.translate(provider, "destroy machine " + id, e);
        }
    }

    /** Sets the cloud-init user data for a new machine. Each cloud has its own template option for this. */
    interface UserDataOption {

        /** The implementation for the clouds listed in {@link JcloudsProvider}. */
        UserDataOption DEFAULT = (options, userData) -> {
            byte[] bytes = userData.getBytes(StandardCharsets.UTF_8);
            switch (options) {
                case NovaTemplateOptions nova -> nova.userData(bytes);
                case CloudStackTemplateOptions cloudStack -> cloudStack.userData(bytes);
                // Azure requires Base64, and jclouds leaves the encoding to its caller.
                case AzureTemplateOptions azure ->
                    azure.customData(Base64.getEncoder().encodeToString(bytes));
                default -> throw new IllegalStateException("cannot set user data on " + options.getClass());
            }
        };

        void setUserData(TemplateOptions options, String userData);
    }
}
