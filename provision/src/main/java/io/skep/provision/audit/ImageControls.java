package io.skep.provision.audit;

import java.util.List;

/** Section 4: what containers are made from. Most of it stands in files that build images, which no host has. */
final class ImageControls {

    private static final String BUILT = "that is decided where the image is built";

    static final List<CisControl> ALL = List.of(
            ContainerControls.none("4.1", "Programs in containers do not run as root", "root", ContainerInspection::isRoot),
            CisControl.byHand("4.2", "Images are built on trusted ones", BUILT),
            CisControl.byHand("4.3", "Images have no packages they do not need", BUILT),
            CisControl.byHand("4.4", "Images are searched for known holes and built anew", BUILT),
            CisControl.byHand(
                    "4.5",
                    "Only signed images are pulled (DOCKER_CONTENT_TRUST)",
                    "each client decides that for itself"),
            CisControl.byHand("4.6", "Images say how their health is checked", BUILT + "; 5.27 tells of containers that run"),
            CisControl.byHand("4.7", "No layer updates lists of packages alone", BUILT),
            CisControl.byHand("4.8", "Images have no setuid and setgid programs", BUILT),
            CisControl.byHand("4.9", "Files get into images by COPY, not ADD", BUILT),
            CisControl.byHand("4.10", "No secret is in an image", BUILT),
            CisControl.byHand("4.11", "Only verified packages are in images", BUILT),
            CisControl.byHand("4.12", "Signatures of all that is built are checked", BUILT));

    private ImageControls() {}
}
