package io.skep.plans.core.config.source;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.SourceFile;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A module source in a Git repository, in Terraform's syntax. After {@link #parse}, no part holds credentials, and git
 * can take none for an option, a refspec or a remote helper.
 *
 * @param repository the URL or absolute path, as git takes it
 * @param ref a tag, branch or commit, or an ancestor of one, such as {@code main~1}; empty for the default branch
 * @param subdirectory the module's directory in the repository; empty for the top
 */
public record GitSource(String repository, Optional<String> ref, String subdirectory) implements RemoteSource {

    private static final String HOST = "(?:\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])";
    private static final String USER = "\\w[\\w.+-]*@";
    private static final Pattern GIT_SYNTAX =
            Pattern.compile("git::|github\\.com/|bitbucket\\.org/|" + USER + HOST + ":");
    private static final Pattern SHORTHAND =
            Pattern.compile("((?:github\\.com|bitbucket\\.org)/[\\w.-]+/[\\w.-]+?)(?:\\.git)?(?:/+(.*))?");
    private static final Pattern URL = Pattern.compile("((?:(?:https?|git)://" + HOST + "(?::\\d+)?/"
            + "|ssh://(?:" + USER + ")?" + HOST + "(?::\\d+)?/"
            + "|file:///|/(?!/)"
            + "|(?:" + USER + ")?" + HOST + ":(?![-:]|//)(?![^/]*@))"
            + ".+?)(?://(.*))?");
    private static final Pattern REF = Pattern.compile(
            "(?![-+/])(?!.*(?://|\\.\\.|@\\{))[^\\p{Cntrl} ~^:?*\\[\\\\]+" + "(?:\\^\\{(?:commit)?}|[~^]\\d*)*");

    /** Over HTTP a user name alone may be a token. Over SSH it is only a name. */
    private static final Pattern CREDENTIALS = Pattern.compile("(?i)(?<=https?://)(?:[^\\s\"?]+|[^\\s\"/]+)(?=@)"
            + "|(?<=://|git::|\")[^\\s\"/@:]+:(?![:/])[^\\s\"?]+(?=@)|(?<=[?&]sshkey=)[^\\s\"&]+");

    private static final Pattern WRITTEN_SOURCE = Pattern.compile("(?:git::|\\bsource\"?\\s*[=:]\\s*\"?)[^\\s\"]+");

    /**
     * Returns the Git source that a text names, or empty if it is not in that syntax.
     *
     * @throws UserError if it is invalid; the message does not quote it
     */
    public static Optional<GitSource> parse(String text) {
        if (!GIT_SYNTAX.matcher(text).lookingAt()) {
            return Optional.empty();
        }
        if (CREDENTIALS.matcher(text).find()) {
            throw new UserError(
                    "The source contains credentials, before an @ or in sshkey, which saved plans would store."
                            + " Remove them, and give them to git through a credential helper or an SSH key.");
        }
        String[] parts = text.replaceFirst("^git::", "").split("\\?", 2);
        Matcher shorthand = SHORTHAND.matcher(parts[0]);
        Matcher match = shorthand.matches() ? shorthand : URL.matcher(parts[0]);
        if (!match.matches() || text.chars().anyMatch(Character::isISOControl)) {
            throw new UserError("The source is not a Git URL. Write git::https://HOST/PATH, git::ssh://USER@HOST/PATH,"
                    + " git::/ABSOLUTE/PATH, USER@HOST:PATH or github.com/OWNER/REPOSITORY.");
        }
        return Optional.of(new GitSource(
                shorthand.matches() ? "https://" + match.group(1) + ".git" : match.group(1),
                parts.length == 1 ? Optional.empty() : refIn(parts[1]),
                Optional.ofNullable(match.group(2)).orElse("")));
    }

    private static Optional<String> refIn(String query) {
        Optional<String> ref = Optional.empty();
        for (String parameter : query.split("&", -1)) {
            if (ref.isEmpty() && parameter.matches("ref=(?!.*%(?!\\p{XDigit}{2})).*")) {
                // A tag such as v1+2 keeps its plus sign.
                ref = Optional.of(
                        URLDecoder.decode(parameter.substring(4).replace("+", "%2B"), StandardCharsets.UTF_8));
            } else if (!parameter.matches("depth=\\d+")) {
                throw new UserError("A Git source takes only one ref=NAME, and depth=NUMBER, after the question mark.");
            }
        }
        if (ref.isPresent() && !REF.matcher(ref.get()).matches()) {
            throw new UserError("The ref is not a valid name of a tag, branch or commit, with an optional ~N or ^N."
                    + " A subdirectory comes before it, as in REPOSITORY//DIRECTORY?ref=v1.");
        }
        return ref;
    }

    /** Returns a file for diagnostics to quote, with asterisks for any credentials in a source. Positions stay valid. */
    public static SourceFile withoutCredentials(SourceFile file) {
        if (!file.text().contains("@") && !file.text().contains("sshkey=")) {
            return file;
        }
        return new SourceFile(
                file.name(),
                WRITTEN_SOURCE
                        .matcher(file.text())
                        .replaceAll(source -> Matcher.quoteReplacement(withoutCredentials(source.group()))));
    }

    /** Returns a text with asterisks for the credentials of each URL in it. */
    public static String withoutCredentials(String text) {
        return CREDENTIALS.matcher(text).replaceAll(found -> "*".repeat(found.end() - found.start()));
    }

    @Override
    public String lockName() {
        return repository + ref.map(name -> "?ref=" + name).orElse("");
    }
}
