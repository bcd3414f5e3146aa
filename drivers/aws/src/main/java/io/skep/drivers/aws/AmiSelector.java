package io.skep.drivers.aws;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.ArchitectureType;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Image;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;

/** Chooses the image of a new host: the one that is named, or the newest of a pattern that runs on its instance type. */
record AmiSelector(Ec2Region cloud) {

    /** The account of the Debian project, from wiki.debian.org/Cloud/AmazonEC2Image. */
    static final String DEBIAN = "136693071363";

    Image choose(AwsSettings settings) throws RemoteException, InterruptedException {
        String written = settings.text("image").orElse("");
        if (written.startsWith("ami-")) {
            return first(cloud.ask(
                            "DescribeImages",
                            ec2 -> ec2.describeImages(request -> request.imageIds(written))
                                    .images()))
                    .orElseThrow(() -> new UserError("There is no image " + written + " in " + cloud.region()
                            + "; each region has ids of its own."));
        }
        String architecture = architecture(settings.instanceType());
        String pattern = written.isEmpty() ? debian(architecture) : written;
        String owner = settings.text("image_owner").orElse(DEBIAN);
        List<Image> fitting = cloud.ask(
                "DescribeImages",
                ec2 -> ec2
                        .describeImagesPaginator(request -> request.owners(owner)
                                .filters(
                                        filter("name", pattern),
                                        filter("state", "available"),
                                        filter("architecture", architecture)))
                        .images()
                        .stream()
                        .toList());
        return first(fitting)
                .orElseThrow(
                        () -> new UserError("No image in " + cloud.region() + " is named " + pattern + ", belongs to "
                                + owner + " and runs on " + architecture + "; write another image or image_owner."));
    }

    private static Optional<Image> first(List<Image> images) {
        return images.stream().max(Comparator.comparing(Image::creationDate).thenComparing(Image::name));
    }

    private static String debian(String architecture) {
        return "debian-13-" + (architecture.equals("arm64") ? "arm64" : "amd64") + "-*";
    }

    /** {@code x86_64} or {@code arm64}; some types run 32 bits too. */
    private String architecture(String type) throws RemoteException, InterruptedException {
        List<InstanceTypeInfo> types = cloud.ask(
                "DescribeInstanceTypes",
                ec2 -> ec2.describeInstanceTypes(request -> request.instanceTypesWithStrings(type))
                        .instanceTypes());
        return types.stream()
                .flatMap(info -> info.processorInfo().supportedArchitectures().stream())
                .filter(each -> each == ArchitectureType.X86_64 || each == ArchitectureType.ARM64)
                .map(ArchitectureType::toString)
                .findFirst()
                .orElseThrow(
                        () -> new UserError("The instance type " + type + " runs neither x86_64 nor arm64 systems."));
    }

    private static Filter filter(String name, String value) {
        return Filter.builder().name(name).values(value).build();
    }
}
