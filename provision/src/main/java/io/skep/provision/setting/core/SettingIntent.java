package io.skep.provision.setting.core;

import io.skep.plans.apply.Ownership;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a decision depends on besides the block and the host.
 *
 * @param ignored the fields that {@code ignore_changes} leaves as they are on the host, with a parameter as {@code values.KEY}
 * @param dropped the claims that no block of the topology has on this host any more
 * @param arriving the claims that are new to this topology, but already have a record that names no owner. Another
 *     topology must have written it.
 * @param differs the fields that the plan shows as changing; empty if the plan does not say, as for a create
 * @param sensitive whether the content is sensitive
 * @param login the account that skep logs in with
 * @param owner the topology that has the block
 */
public record SettingIntent(
        Phase phase,
        List<String> ignored,
        List<String> dropped,
        List<String> arriving,
        Optional<List<String>> differs,
        boolean sensitive,
        String login,
        Ownership owner) {

    public enum Phase {
        /** A plan in which the topology keeps the setting, or may keep it. */
        PLAN,
        /** A plan in which the topology is known to remove the setting. */
        PLAN_OF_REMOVAL,
        REFRESH_ONLY,
        APPLY
    }

    private record Login(@Default("root") String user) {
        static final SpecReader<Login> READER = SpecReader.of(Login.class);
    }

    public static String loginOf(Entries hostOutputs) {
        return Login.READER.read(hostOutputs).user();
    }

    public SettingIntent withClaims(List<String> leaving, List<String> coming) {
        return new SettingIntent(phase, ignored, leaving, coming, differs, sensitive, login, owner);
    }

    public SettingIntent alsoIgnoring(List<String> fields) {
        List<String> all = Stream.concat(ignored.stream(), fields.stream()).toList();
        return new SettingIntent(phase, all, dropped, arriving, differs, sensitive, login, owner);
    }

    public boolean ignores(String field) {
        return ignored.contains(field);
    }
}
