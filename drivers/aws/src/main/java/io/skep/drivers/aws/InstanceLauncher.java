package io.skep.drivers.aws;

import io.skep.drivers.CloudInit;
import io.skep.drivers.HostTag;
import io.skep.drivers.SshKey;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import software.amazon.awssdk.services.ec2.model.HttpTokensState;
import software.amazon.awssdk.services.ec2.model.Image;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceInterruptionBehavior;
import software.amazon.awssdk.services.ec2.model.InstanceMarketOptionsRequest;
import software.amazon.awssdk.services.ec2.model.InstanceMetadataEndpointState;
import software.amazon.awssdk.services.ec2.model.InstanceNetworkInterfaceSpecification;
import software.amazon.awssdk.services.ec2.model.MarketType;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.RunInstancesRequest;
import software.amazon.awssdk.services.ec2.model.SpotInstanceType;
import software.amazon.awssdk.services.ec2.model.TagSpecification;

/** Launches the instance of one host. Never launches a duplicate, whatever the outcome of earlier requests. */
record InstanceLauncher(Ec2Region region, HostTag tag, AwsSettings settings, String authorizedKey) {

    private static final int MAX_USER_DATA_BYTES = 16 << 10;
    private static final int MAX_TERMINATED_REPLIES = 5;

    /** Launches the instance and returns its ID. The instance may not be running yet. */
    String launch(Ec2Placement placement, List<String> groups) throws RemoteException, InterruptedException {
        RunInstancesRequest request = buildRequest(new AmiSelector(region).select(settings), placement, groups);
        TreeSet<String> spent = new TreeSet<>();
        for (Instance instance : new Ec2Instances(region).findAll(tag)) {
            if (Ec2Instances.isLive(instance)) {
                // An earlier run launched this instance, and it has only now become visible.
                return instance.instanceId();
            }
            spent.add(instance.instanceId());
        }
        // EC2 remembers a token for a day or more, but lists its instance for an hour. Any number may thus be spent.
        int terminatedReplies = 0;
        while (terminatedReplies < MAX_TERMINATED_REPLIES) {
            String token = ClientToken.of(tag, groups, spent);
            Optional<Instance> launched =
                    runInstance(request.toBuilder().clientToken(token).build(), placement);
            if (launched.filter(Ec2Instances::isLive).isPresent()) {
                return launched.get().instanceId();
            }
            // The token still refers to a terminated instance.
            spent.add(token);
            terminatedReplies += launched.isPresent() ? 1 : 0;
        }
        throw new RemoteException(
                "AWS returned a terminated instance for every request to launch host " + tag.name()
                        + ". Try again in an hour",
                false);
    }

    private Optional<Instance> runInstance(RunInstancesRequest request, Ec2Placement placement)
            throws RemoteException, InterruptedException {
        try {
            return Optional.of(region.callRetryingNotFound("RunInstances", ec2 -> ec2.runInstances(request))
                    .instances()
                    .getFirst());
        } catch (Ec2ApiException e) {
            Optional<CapacityShortage> shortage =
                    Ec2Errors.shortage(e, settings.instanceType(), region.name(), placement.zone());
            if (shortage.isPresent()) {
                throw new CapacityException(shortage.get());
            }
            if (e.code().equals("IdempotentInstanceTerminated")) {
                return Optional.empty();
            }
            // An earlier run used the token with a different host key. Its instance exists or will be visible soon.
            if (!e.code().equals("IdempotentParameterMismatch")) {
                throw e;
            }
            return awaitVisible();
        }
    }

    private Optional<Instance> awaitVisible() throws RemoteException, InterruptedException {
        region.progress().accept("Looking for an instance that an earlier run launched");
        return region.consistencyPolicy().poll(() -> new Ec2Instances(region).find(tag));
    }

    private RunInstancesRequest buildRequest(Image image, Ec2Placement placement, List<String> groups) {
        SshKey hostKey = SshKey.make(tag.name());
        RunInstancesRequest.Builder request = RunInstancesRequest.builder()
                .minCount(1)
                .maxCount(1)
                .imageId(image.imageId())
                .instanceType(settings.instanceType())
                .blockDeviceMappings(new BlockDevices(settings).mappingsFor(image))
                .userData(userData(hostKey))
                .metadataOptions(options -> options.httpEndpoint(InstanceMetadataEndpointState.ENABLED)
                        .httpTokens(HttpTokensState.REQUIRED)
                        .httpPutResponseHopLimit(1))
                .networkInterfaces(InstanceNetworkInterfaceSpecification.builder()
                        .deviceIndex(0)
                        .subnetId(placement.subnet())
                        .groups(groups)
                        .associatePublicIpAddress(settings.hasPublicAddress())
                        .deleteOnTermination(true)
                        .build())
                .tagSpecifications(tagSpecifications(hostKey));
        settings.text("instance_profile")
                .ifPresent(profile -> request.iamInstanceProfile(builder ->
                        (profile.startsWith("arn:") ? builder.arn(profile) : builder.name(profile)).build()));
        if (settings.isEnabled("monitoring")) {
            request.monitoring(monitoring -> monitoring.enabled(true));
        }
        if (settings.isEnabled("spot")) {
            request.instanceMarketOptions(spotOptions());
        }
        return request.build();
    }

    /**
     * Returns the options of a one-time spot request. A persistent request would relaunch the host after it was
     * destroyed.
     */
    private InstanceMarketOptionsRequest spotOptions() {
        return InstanceMarketOptionsRequest.builder()
                .marketType(MarketType.SPOT)
                .spotOptions(options -> {
                    options.spotInstanceType(SpotInstanceType.ONE_TIME)
                            .instanceInterruptionBehavior(InstanceInterruptionBehavior.TERMINATE);
                    settings.text("spot_price").ifPresent(options::maxPrice);
                })
                .build();
    }

    private List<TagSpecification> tagSpecifications(SshKey hostKey) {
        Ec2Tags tags = new Ec2Tags(settings.tags()).with(Ec2Tags.of(tag).tags());
        Ec2Tags instanceTags = tags.with(Map.of(Ec2Tags.HOST_KEY, hostKey.publicLine()));
        return List.of(
                specification(ResourceType.INSTANCE, instanceTags),
                specification(ResourceType.VOLUME, tags),
                specification(ResourceType.NETWORK_INTERFACE, tags));
    }

    private static TagSpecification specification(ResourceType type, Ec2Tags tags) {
        return TagSpecification.builder().resourceType(type).tags(tags.toSdk()).build();
    }

    private String userData(SshKey hostKey) {
        CloudInit cloudInit = new CloudInit(tag.name(), settings.user(), hostKey, authorizedKey);
        List<String> extraParts = new ArrayList<>();
        new BlockDevices(settings).dataDiskScript().ifPresent(extraParts::add);
        settings.text("user_data").ifPresent(extraParts::add);
        String text =
                extraParts.isEmpty() ? cloudInit.userData() : cloudInit.userData(extraParts.toArray(String[]::new));
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_USER_DATA_BYTES) {
            throw new UserError("The user_data of " + tag.address() + " is too long. EC2 accepts " + MAX_USER_DATA_BYTES
                    + " bytes, but together with skep's own cloud-init configuration it is " + bytes.length
                    + " bytes. Shorten user_data.");
        }
        return Base64.getEncoder().encodeToString(bytes);
    }
}
