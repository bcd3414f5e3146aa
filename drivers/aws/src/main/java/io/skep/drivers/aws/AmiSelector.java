package io.skep.drivers.aws;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.ArchitectureType;
import software.amazon.awssdk.services.ec2.model.Image;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;

/**
 * Selects the AMI for a new host: the configured AMI ID, or the newest image that matches the name pattern and the
 * architecture of the instance type.
 */
record AmiSelector(Ec2Region region) {

    /** The AWS account ID of the Debian project. Source: wiki.debian.org/Cloud/AmazonEC2Image. */
    static final String DEBIAN_ACCOUNT_ID = "136693071363";

    Image select(AwsSettings settings) throws RemoteException, InterruptedException {
        String configuredImage = settings.image().orElse("");
        if (configuredImage.startsWith("ami-")) {
            return newest(region.call(
                            "DescribeImages",
                            ec2 -> ec2.describeImages(request -> request.imageIds(configuredImage))
                                    .images()))
                    .orElseThrow(() -> new UserError("Image " + configuredImage + " does not exist in " + region.name()
                            + ". AMI IDs are specific to a region."));
        }
        String architecture = architectureOf(settings.instanceType());
        String pattern = configuredImage.isEmpty() ? debianPattern(architecture) : configuredImage;
        String owner = settings.imageOwner().orElse(DEBIAN_ACCOUNT_ID);
        List<Image> matches = region.list(
                "DescribeImages",
                ec2 -> ec2.describeImagesPaginator(request -> request.owners(owner)
                                .filters(
                                        Ec2Region.filter("name", pattern),
                                        Ec2Region.filter("state", "available"),
                                        Ec2Region.filter("architecture", architecture)))
                        .images());
        return newest(matches)
                .orElseThrow(() ->
                        new UserError("No image in " + region.name() + " matches the name " + pattern + ", the owner "
                                + owner + " and the architecture " + architecture + ". Change image or image_owner."));
    }

    private static Optional<Image> newest(List<Image> images) {
        return images.stream().max(Comparator.comparing(Image::creationDate).thenComparing(Image::name));
    }

    private static String debianPattern(String architecture) {
        return "debian-13-" + (architecture.equals("arm64") ? "arm64" : "amd64") + "-*";
    }

    /**
     * Returns {@code x86_64} or {@code arm64}. Ignores the 32-bit architecture that some instance types also support.
     */
    private String architectureOf(String instanceType) throws RemoteException, InterruptedException {
        List<InstanceTypeInfo> types = region.call(
                "DescribeInstanceTypes",
                ec2 -> ec2.describeInstanceTypes(request -> request.instanceTypesWithStrings(instanceType))
                        .instanceTypes());
        return types.stream()
                .flatMap(info -> info.processorInfo().supportedArchitectures().stream())
                .filter(supported -> supported == ArchitectureType.X86_64 || supported == ArchitectureType.ARM64)
                .map(ArchitectureType::toString)
                .findFirst()
                .orElseThrow(() -> new UserError("Instance type " + instanceType
                        + " supports neither x86_64 nor arm64. Choose another instance_type."));
    }
}
