package io.skep.provision.audit;

import java.util.List;

/**
 * The controls in section 4 of the CIS benchmark: container images. Most of them require manual review because they
 * concern Dockerfiles, which are not on the hosts.
 */
final class ImageControls {

    private static final String BUILT = "review how the image is built";

    static final List<CisControl> ALL = List.of(
            ContainerControls.none("4.1", "Containers run as a non-root user", "running as root", ContainerInspection::isRoot),
            CisControl.byHand("4.2", "Images use trusted base images", BUILT),
            CisControl.byHand("4.3", "Images contain only the packages they need", BUILT),
            CisControl.byHand("4.4", "Images are scanned for vulnerabilities and rebuilt", BUILT),
            CisControl.byHand(
                    "4.5",
                    "Only signed images are pulled (DOCKER_CONTENT_TRUST)",
                    "this is configured on each client"),
            CisControl.byHand("4.6", "Images define a HEALTHCHECK", BUILT + "; 5.27 checks running containers"),
            CisControl.byHand("4.7", "Package indexes are not updated in a layer of their own", BUILT),
            CisControl.byHand("4.8", "Images contain no setuid or setgid binaries", BUILT),
            CisControl.byHand("4.9", "Dockerfiles use COPY instead of ADD", BUILT),
            CisControl.byHand("4.10", "Images contain no secrets", BUILT),
            CisControl.byHand("4.11", "Images contain only verified packages", BUILT),
            CisControl.byHand("4.12", "Signatures of build artifacts are verified", BUILT));

    private ImageControls() {}
}
