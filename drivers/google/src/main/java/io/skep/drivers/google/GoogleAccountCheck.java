package io.skep.drivers.google;

import com.google.cloud.compute.v1.Image;
import com.google.cloud.compute.v1.MachineType;
import io.skep.drivers.CloudAccount;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.NameSuggester;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks a host's settings against its project, with read-only calls. An absent setting may be one whose value is not
 * known yet, so a problem that depends on a default is only a warning.
 */
final class GoogleAccountCheck {

    private static final Pattern IMAGE_PATH =
            Pattern.compile("(?:(?:.*/)?projects/([^/]+)/)?global/images/(family/)?([^/]+)");

    private interface Lookup<T> {
        T read() throws RemoteException;
    }

    private final ComputeApi api;
    private final ComputeCatalog catalog;
    private final GoogleSettings settings;
    private final Set<String> warnings = new LinkedHashSet<>();

    GoogleAccountCheck(ComputeApi api, GoogleSettings settings) {
        this.api = api;
        this.catalog = api.catalog();
        this.settings = settings;
    }

    CloudAccount run(String topology) throws RemoteException {
        checkProject(topology);
        List<String> zones = settings.text("zone").map(List::of).orElse(settings.texts("zones"));
        checkZones(zones);
        Optional<Image> image = checkImage();
        image.ifPresent(this::checkDiskSize);
        for (String zone : zones) {
            checkMachineType(zone).ifPresent(type -> image.ifPresent(found -> checkArchitecture(type, found)));
            Optional<String> address = settings.text("external_address");
            if (address.isPresent()) {
                tryRead("external_address", () -> catalog.resolveAddress(zone, address.get()));
            }
        }
        if (checkNetwork() && settings.isEnabled("private_only")) {
            tryRead(
                            "whether a private_only host can reach the internet",
                            () -> new OutboundRoute(catalog, settings).warnings(zones))
                    .ifPresent(warnings::addAll);
        }
        return new CloudAccount("Google Cloud project " + api.project(), List.copyOf(warnings));
    }

    /** Makes a call that creating a host needs too, so a refusal is an error. */
    private void checkProject(String topology) throws RemoteException {
        try {
            api.listInstances(GoogleLabels.filter(topology));
        } catch (RemoteException e) {
            if (e.open()) {
                throw e;
            }
            throw new UserError("project: cannot create hosts in \"" + api.project() + "\". " + e.getMessage(), e);
        }
    }

    private void checkZones(List<String> zones) throws RemoteException {
        Optional<List<String>> existing = tryRead("the zone", catalog::listZones);
        for (String zone : zones) {
            if (existing.isPresent() && !existing.get().contains(zone)) {
                throw new UserError((settings.text("zone").isPresent() ? "zone" : "zones") + ": \"" + zone
                        + "\" does not exist." + advice(zone, existing.get(), "zones list --project " + api.project()));
            }
        }
    }

    private Optional<MachineType> checkMachineType(String zone) throws RemoteException {
        // Custom machine types are not in the catalog.
        Optional<String> name = settings.text("machine_type").filter(type -> !type.contains("custom-"));
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Optional<Optional<MachineType>> type = tryRead("machine_type", () -> catalog.findMachineType(zone, name.get()));
        if (type.isPresent() && type.get().isEmpty()) {
            List<String> existing = tryRead("machine_type", () -> catalog.listMachineTypes(zone))
                    .orElse(List.of());
            throw new UserError("machine_type: \"" + name.get() + "\" does not exist in zone " + zone + "."
                    + advice(
                            name.get(),
                            existing,
                            "machine-types list --project " + api.project() + " --zones " + zone));
        }
        return type.flatMap(found -> found);
    }

    private Optional<Image> checkImage() throws RemoteException {
        Matcher path = IMAGE_PATH.matcher(settings.image());
        if (!path.matches()) {
            warnings.add("skep cannot check image \"" + settings.image()
                    + "\", which does not have the form projects/PROJECT/global/images/NAME.");
            return Optional.empty();
        }
        String owner = path.group(1) == null ? api.project() : path.group(1);
        boolean isFamily = path.group(2) != null;
        String name = path.group(3);
        Optional<Optional<Image>> image = tryRead(
                "the image", () -> isFamily ? catalog.findNewestImage(owner, name) : catalog.findImage(owner, name));
        if (image.isPresent() && image.get().isEmpty()) {
            List<String> existing = tryRead("the image", () -> catalog.listImages(owner)).orElse(List.of()).stream()
                    .filter(candidate -> !isFamily || !candidate.hasDeprecated())
                    .map(isFamily ? Image::getFamily : Image::getName)
                    .toList();
            boolean isOwnerCertain = settings.text("image_project").isPresent()
                    || settings.text("image").orElse("").contains("/")
                    || (namesImage() && name.startsWith("debian"));
            report(
                    isOwnerCertain && namesImage(),
                    (settings.text("image").isPresent() ? "image" : "image_family") + ": \"" + name
                            + "\" does not exist in project " + owner + "."
                            + advice(name, existing, "images list --no-standard-images --project " + owner)
                            + (isOwnerCertain ? "" : " If it belongs to another project, set image_project."));
        }
        return image.flatMap(found -> found);
    }

    private void checkDiskSize(Image image) {
        settings.gigabytes("disk")
                .filter(size -> size < image.getDiskSizeGb())
                .ifPresent(size -> report(
                        namesImage(),
                        "disk: " + size + " GB is too small for image " + image.getName() + ". Set disk = \""
                                + image.getDiskSizeGb() + "g\" or more."));
    }

    private void checkArchitecture(MachineType type, Image image) {
        Set<String> known = Set.of("ARM64", "X86_64");
        if (known.contains(type.getArchitecture())
                && known.contains(image.getArchitecture())
                && !type.getArchitecture().equals(image.getArchitecture())) {
            report(
                    namesImage(),
                    "machine_type: \"" + type.getName() + "\" is " + type.getArchitecture() + ", but image "
                            + image.getName() + " is "
                            + image.getArchitecture()
                            + ". Choose another machine_type, or a matching image_family such as \"debian-13"
                            + (type.getArchitecture().equals("ARM64") ? "-arm64" : "") + "\".");
        }
    }

    /** Returns false if the network does not exist. */
    private boolean checkNetwork() throws RemoteException {
        String owner = settings.networkProject().orElse(api.project());
        String name = settings.networkName();
        Optional<List<String>> existing = tryRead("the network", () -> catalog.listNetworks(owner));
        if (existing.isEmpty() || existing.get().contains(name)) {
            return true;
        }
        report(
                settings.text("network").isPresent(),
                "network: \"" + name + "\" does not exist in project " + owner + "."
                        + advice(name, existing.get(), "networks list --project " + owner));
        return false;
    }

    private boolean namesImage() {
        return settings.text("image").isPresent()
                || settings.text("image_family").isPresent();
    }

    private void report(boolean isCertain, String problem) {
        if (isCertain) {
            throw new UserError(problem);
        }
        warnings.add(problem);
    }

    /** Returns empty, and adds a warning, if Google refuses a read that creating a host does not need. */
    private <T> Optional<T> tryRead(String subject, Lookup<T> lookup) throws RemoteException {
        try {
            return Optional.of(lookup.read());
        } catch (RemoteException e) {
            if (e.open()) {
                throw e;
            }
            warnings.add("skep cannot check " + subject + ". " + e.getMessage());
            return Optional.empty();
        }
    }

    private static String advice(String value, List<String> existing, String listCommand) {
        return NameSuggester.hint(value, existing).map(hint -> " " + hint).orElse("")
                + " To list the choices, run `gcloud compute " + listCommand + "`.";
    }
}
