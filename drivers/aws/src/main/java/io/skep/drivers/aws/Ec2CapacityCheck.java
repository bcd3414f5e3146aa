package io.skep.drivers.aws;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.NewMachine;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that the zone of each new host offers its instance type, and that EC2 accepts a dry run of its launch. */
final class Ec2CapacityCheck {

    private static final int DEFAULT_RULE_QUOTA = 60;

    /**
     * The error codes of a dry run that make the plan fail. Other credentials or an earlier step of the apply might fix
     * any other error.
     */
    private static final Set<String> FINAL_REFUSALS = Set.of(
            "Blocked",
            "InvalidBlockDeviceMapping",
            "InvalidParameterCombination",
            "InvalidParameterValue",
            "OptInRequired",
            "Unsupported");

    /** Equal launches are checked once. */
    private record Launch(Entries settings, Optional<String> zone) {}

    private final Ec2Clients clients;
    private final Set<Launch> checked = new HashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> untestable = new LinkedHashSet<>();

    Ec2CapacityCheck(Ec2Clients clients) {
        this.clients = clients;
    }

    CapacityReport run(List<NewMachine> machines) throws RemoteException, InterruptedException {
        for (NewMachine machine : machines) {
            AwsSettings known = AwsSettings.known(machine.site().settings());
            if (known.region().isEmpty() || known.instanceType().isEmpty()) {
                untestable.add("EC2 accepts the settings that are not known yet");
            } else {
                check(machine, AwsSettings.of(machine.site().settings()));
            }
        }
        return new CapacityReport(List.copyOf(warnings), List.copyOf(untestable));
    }

    private void check(NewMachine machine, AwsSettings settings) throws RemoteException, InterruptedException {
        Site site = machine.site();
        Optional<String> statedZone = settings.zones().isEmpty()
                ? Optional.empty()
                : Optional.of(AwsSettings.zoneOf(machine.tag().name(), settings.zoneNames()));
        Ec2Region region = clients.forRegion(settings.region(), settings.endpoint(), site::progress);
        InstanceLauncher launcher = new InstanceLauncher(region, machine.tag(), settings, loginKeyOrStandIn(site));
        launcher.checkUserData();
        if (!checked.add(new Launch(site.settings(), statedZone))) {
            return;
        }
        Optional<Ec2Placement> placement = findPlacement(launcher);
        Optional<String> zone = statedZone.or(() -> placement.map(Ec2Placement::zone));
        noteUntestable(settings, zone.orElse(region.name()));
        if (zone.isPresent()) {
            checkOffered(launcher, zone.get());
        }
        if (placement.isPresent()) {
            dryRun(launcher, placement.get());
        } else {
            untestable.add("EC2 accepts the instance in a subnet that is not known yet");
        }
    }

    /**
     * Returns a public key for the dry run: the configured one if its file exists, and otherwise a throwaway key. A
     * plan must not create the real key.
     */
    private static String loginKeyOrStandIn(Site site) {
        Ec2KeyPair keyPair = Ec2KeyPair.of(site);
        return keyPair.configuredFile().filter(Files::exists).isPresent()
                ? keyPair.ensurePublicKey()
                : SshKey.generate("skep").publicLine();
    }

    private void noteUntestable(AwsSettings settings, String place) {
        untestable.add(place + " has " + (settings.spot() ? "spot " : "") + "capacity for " + settings.instanceType());
        // Only the Service Quotas API reports quotas, and a dry run does not check them.
        untestable.add("the vCPU quota in " + settings.region() + " suffices");
        settings.diskKey().ifPresent(key -> untestable.add("the key " + key + " can encrypt the disks"));
        int rules = IngressRule.forHost(settings, List.of(), "sg-shared").size();
        if (rules > DEFAULT_RULE_QUOTA) {
            untestable.add("a security group may have " + rules + " rules");
        }
    }

    private Optional<Ec2Placement> findPlacement(InstanceLauncher launcher)
            throws RemoteException, InterruptedException {
        AwsSettings settings = launcher.settings();
        try {
            return Optional.of(Ec2Placement.choose(
                    launcher.region(), settings, launcher.tag().name()));
        } catch (UserError e) {
            if (settings.vpc().isPresent() || settings.subnet().isPresent()) {
                throw e;
            }
            return Optional.empty(); // The vpc or the subnet may be set to a value that is not known yet.
        } catch (Ec2ApiException e) {
            warnIfForbidden("the subnet", e);
            return Optional.empty();
        }
    }

    private void checkOffered(InstanceLauncher launcher, String zone) throws RemoteException, InterruptedException {
        AwsSettings settings = launcher.settings();
        try {
            List<String> offering = Ec2Placement.zonesOffering(launcher.region(), settings.instanceType());
            if (!offering.contains(zone)) {
                String zoneSetting = settings.zones().isEmpty() ? "subnet" : "zones";
                String alternative = offering.isEmpty()
                        ? " or region."
                        : ", or place the host in " + String.join(" or ", offering) + " with " + zoneSetting + ".";
                throw new UserError("instance_type: " + zone + ", the zone of host "
                        + launcher.tag().name() + ", does not offer " + settings.instanceType()
                        + ". Choose another instance_type" + alternative);
            }
        } catch (Ec2ApiException e) {
            warnIfForbidden("which zones offer " + settings.instanceType(), e);
        }
    }

    private void dryRun(InstanceLauncher launcher, Ec2Placement placement)
            throws RemoteException, InterruptedException {
        AwsSettings settings = launcher.settings();
        try {
            launcher.dryRun(new AmiSelector(launcher.region()).select(settings), placement);
        } catch (UserError e) {
            // No image matches, perhaps because image_owner is not known yet. The account check has already warned.
            untestable.add("an image matches " + settings.image().orElse("the default"));
        } catch (Ec2ApiException e) {
            if (e.retryable()) {
                throw e;
            }
            if (e.isProfileMissing()) {
                untestable.add("the instance profile "
                        + settings.instanceProfile().orElse("") + ", which EC2 does not know yet, exists by then");
            } else if (FINAL_REFUSALS.contains(e.code())) {
                throw new UserError("A dry run for host " + launcher.tag().name() + " failed. " + sentence(e), e);
            } else {
                warnings.add("A dry run of the launch did not pass. " + sentence(e));
            }
        }
    }

    private void warnIfForbidden(String subject, Ec2ApiException error) throws Ec2ApiException {
        if (!error.isForbidden()) {
            throw error;
        }
        warnings.add("Cannot check " + subject + ". " + sentence(error));
    }

    private static String sentence(Ec2ApiException error) {
        String message = String.valueOf(error.getMessage());
        return message.endsWith(".") ? message : message + ".";
    }
}
