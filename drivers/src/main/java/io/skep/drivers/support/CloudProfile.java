package io.skep.drivers.support;

import io.skep.drivers.Driver;
import io.skep.plans.resource.CloudId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a cloud driver that ships with skep says about itself, so that no other package needs its name. Building a
 * profile sends no request and loads no SDK.
 *
 * @param starter what {@code skep init -driver} writes for a host
 * @param quota the limit that a new account reaches first with such hosts
 * @param idFormats how the cloud's IDs look, as formats for one number. A simulated host that stands in for this
 *     cloud's host makes up its IDs with them.
 */
public record CloudProfile(Starter starter, StartingQuota quota, Map<CloudId, String> idFormats) {
    public static final String NUMBER_FORMAT = "%d";
    public static final String UUID_FORMAT = "00000000-0000-4000-8000-%012d";

    /** Implemented by a driver that has a profile. */
    public interface Profiled {
        CloudProfile profile();
    }

    public static Optional<CloudProfile> of(Driver driver) {
        return driver instanceof Profiled cloud ? Optional.of(cloud.profile()) : Optional.empty();
    }

    /**
     * The parts of a first topology that differ between clouds, as unformatted HCL.
     *
     * @param settings the attributes of the driver block, without {@code ssh_from} and {@code open_ports}
     * @param variables the variable blocks that the settings refer to
     * @param toCheck what the user should review before the first apply, in words that can follow "Check"
     */
    public record Starter(String settings, List<String> variables, String toCheck) {
        /** Returns the starter of a cloud that needs only a location, such as {@code region = "fra1"}. */
        public static Starter at(String location) {
            return new Starter(location, List.of(), "the location in the driver blocks");
        }
    }

    /**
     * A quota of a new account.
     *
     * @param perHost how much of the quota a host of the default size takes
     * @param page where the user sees the account's actual quota
     */
    public record StartingQuota(int limit, int perHost, String unit, String page) {}
}
