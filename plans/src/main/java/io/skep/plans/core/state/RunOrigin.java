package io.skep.plans.core.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Who started a run, and how. What is unknown is empty.
 *
 * @param command the command without its arguments, which may hold values, such as {@code state rm}
 * @param job the URL of the CI job
 * @param version the version of skep
 */
public record RunOrigin(String command, String user, String machine, String job, String version) {

    /** Returns the origin of a command in this environment. */
    public static RunOrigin of(String command, String machine, String version, Map<String, String> environment) {
        String user = userIn(name -> Optional.ofNullable(environment.get(name)));
        return new RunOrigin(command, user, machine, jobUrl(environment), version);
    }

    /** Returns who runs skep. In a pipeline, that is the user who triggered the job. */
    public static String userIn(Function<String, Optional<String>> environment) {
        return Stream.of("SKEP_ACTOR", "GITHUB_TRIGGERING_ACTOR", "GITHUB_ACTOR", "GITLAB_USER_LOGIN")
                .flatMap(name -> environment.apply(name).stream())
                .filter(value -> !value.isBlank())
                .findFirst()
                .orElseGet(() -> System.getProperty("user.name", ""));
    }

    private static String jobUrl(Map<String, String> environment) {
        return environment.keySet().containsAll(List.of("GITHUB_SERVER_URL", "GITHUB_REPOSITORY", "GITHUB_RUN_ID"))
                ? environment.get("GITHUB_SERVER_URL") + "/" + environment.get("GITHUB_REPOSITORY") + "/actions/runs/"
                        + environment.get("GITHUB_RUN_ID")
                : environment.getOrDefault("CI_JOB_URL", "");
    }
}
