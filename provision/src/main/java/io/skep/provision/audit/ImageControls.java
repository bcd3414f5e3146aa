package io.skep.provision.audit;

import java.util.List;

/**
 * The controls in section 4 of the CIS benchmark: container images. Most of them require manual review because they
 * concern Dockerfiles, which are not on the hosts.
 */
final class ImageControls {

    private static final String REVIEW_BUILD = "review how the image is built";

    static final List<CisControl> ALL = List.of(
            ContainerControls.forContainers(
                    "4.1", "Containers run as a non-root user", "running as root", ContainerInspection::runsAsRoot),
            CisControl.manual("4.2", "Images use trusted base images", REVIEW_BUILD),
            CisControl.manual("4.3", "Images contain only the packages they need", REVIEW_BUILD),
            CisControl.manual("4.4", "Images are scanned for vulnerabilities and rebuilt", REVIEW_BUILD),
            CisControl.manual(
                    "4.5", "Only signed images are pulled (DOCKER_CONTENT_TRUST)", "this is configured on each client"),
            CisControl.manual("4.6", "Images define a HEALTHCHECK", REVIEW_BUILD + "; 5.27 checks running containers"),
            CisControl.manual("4.7", "Package indexes are not updated in a layer of their own", REVIEW_BUILD),
            CisControl.manual("4.8", "Images contain no setuid or setgid binaries", REVIEW_BUILD),
            CisControl.manual("4.9", "Dockerfiles use COPY instead of ADD", REVIEW_BUILD),
            CisControl.manual("4.10", "Images contain no secrets", REVIEW_BUILD),
            CisControl.manual("4.11", "Images contain only verified packages", REVIEW_BUILD),
            CisControl.manual("4.12", "Signatures of build artifacts are verified", REVIEW_BUILD));

    private ImageControls() {}
}
