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
record InstanceLauncher(Ec2Region cloud, HostTag tag, AwsSettings settings, String loginLine) {

    private static final int LONGEST_USER_DATA = 16 << 10;
    private static final int GENERATIONS = 5;

    /** Launches the instance and returns its ID. The instance may not be running yet. */
    String start(Ec2Placement place, List<String> groups) throws RemoteException, InterruptedException {
        RunInstancesRequest request = request(new AmiSelector(cloud).choose(settings), place, groups);
        TreeSet<String> ended = new TreeSet<>();
        for (Instance instance : new Ec2Instances(cloud).all(tag)) {
            if (Ec2Instances.lives(instance)) {
                // An earlier run launched this instance, and it has only now become visible.
                return instance.instanceId();
            }
            ended.add(instance.instanceId());
        }
        for (int generation = 1; generation <= GENERATIONS; generation++) {
            String token = ClientToken.of(tag, ended);
            Optional<Instance> started =
                    started(request.toBuilder().clientToken(token).build(), place);
            if (started.filter(Ec2Instances::lives).isPresent()) {
                return started.get().instanceId();
            }
            // The token still refers to a terminated instance.
            ended.add(started.map(Instance::instanceId).orElse(token));
        }
        throw new RemoteException(
                "AWS returned a terminated instance for every request to launch host " + tag.name() + ". Try again in an hour",
                false);
    }

    private Optional<Instance> started(RunInstancesRequest request, Ec2Placement place)
            throws RemoteException, InterruptedException {
        try {
            return Optional.of(cloud.askAboutNew("RunInstances", ec2 -> ec2.runInstances(request))
                    .instances()
                    .getFirst());
        } catch (Ec2ApiException refused) {
            Optional<CapacityShortage> shortage =
                    Ec2Errors.shortage(refused, settings.instanceType(), cloud.region(), place.zone());
            if (shortage.isPresent()) {
                throw new CapacityException(shortage.get());
            }
            if (refused.code().equals("IdempotentInstanceTerminated")) {
                return Optional.empty();
            }
            // An earlier run used the token with a different host key. Its instance exists or will be visible soon.
            if (!refused.code().equals("IdempotentParameterMismatch")) {
                throw refused;
            }
            return appearing();
        }
    }

    private Optional<Instance> appearing() throws RemoteException, InterruptedException {
        return cloud.consistency().poll(() -> new Ec2Instances(cloud).of(tag));
    }

    private RunInstancesRequest request(Image image, Ec2Placement place, List<String> groups) {
        SshKey hostKey = SshKey.make(tag.name());
        RunInstancesRequest.Builder request = RunInstancesRequest.builder()
                .minCount(1)
                .maxCount(1)
                .imageId(image.imageId())
                .instanceType(settings.instanceType())
                .blockDeviceMappings(new BlockDevices(settings).on(image))
                .userData(userData(hostKey))
                .metadataOptions(options -> options.httpEndpoint(InstanceMetadataEndpointState.ENABLED)
                        .httpTokens(HttpTokensState.REQUIRED)
                        .httpPutResponseHopLimit(1))
                .networkInterfaces(InstanceNetworkInterfaceSpecification.builder()
                        .deviceIndex(0)
                        .subnetId(place.subnet())
                        .groups(groups)
                        .associatePublicIpAddress(settings.publicAddress())
                        .deleteOnTermination(true)
                        .build())
                .tagSpecifications(tags(hostKey));
        settings.text("instance_profile")
                .ifPresent(profile -> request.iamInstanceProfile(
                        each -> (profile.startsWith("arn:") ? each.arn(profile) : each.name(profile)).build()));
        if (settings.is("monitoring")) {
            request.monitoring(monitoring -> monitoring.enabled(true));
        }
        if (settings.is("spot")) {
            request.instanceMarketOptions(spot());
        }
        return request.build();
    }

    /**
     * Returns the options of a one-time spot request. A persistent request would relaunch the host after it was
     * destroyed.
     */
    private InstanceMarketOptionsRequest spot() {
        return InstanceMarketOptionsRequest.builder()
                .marketType(MarketType.SPOT)
                .spotOptions(options -> {
                    options.spotInstanceType(SpotInstanceType.ONE_TIME)
                            .instanceInterruptionBehavior(InstanceInterruptionBehavior.TERMINATE);
                    settings.text("spot_price").ifPresent(options::maxPrice);
                })
                .build();
    }

    private List<TagSpecification> tags(SshKey hostKey) {
        Ec2Tags marks = new Ec2Tags(settings.tags()).with(Ec2Tags.of(tag).tags());
        Ec2Tags instance = marks.with(Map.of(Ec2Tags.HOST_KEY, hostKey.publicLine()));
        return List.of(
                specification(ResourceType.INSTANCE, instance),
                specification(ResourceType.VOLUME, marks),
                specification(ResourceType.NETWORK_INTERFACE, marks));
    }

    private static TagSpecification specification(ResourceType type, Ec2Tags marks) {
        return TagSpecification.builder().resourceType(type).tags(marks.list()).build();
    }

    private String userData(SshKey hostKey) {
        CloudInit first = new CloudInit(tag.name(), settings.user(), hostKey, loginLine);
        List<String> besides = new ArrayList<>();
        new BlockDevices(settings).script().ifPresent(besides::add);
        settings.text("user_data").ifPresent(besides::add);
        String text = besides.isEmpty() ? first.userData() : first.userData(besides.toArray(String[]::new));
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > LONGEST_USER_DATA) {
            throw new UserError("The user_data of " + tag.address() + " is too long. EC2 accepts " + LONGEST_USER_DATA + " bytes, but together with skep's own cloud-init configuration it is " + bytes.length + " bytes.");
        }
        return Base64.getEncoder().encodeToString(bytes);
    }
}
