package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** No link in the repository's Markdown or in the packaged manual is dead, and main code names only pages that exist. */
class DocumentationLinksTest {

    private static final Path ROOT =
            Path.of(System.getProperty("skep.home")).toAbsolutePath().normalize();
    private static final Set<String> BUILD_OUTPUT = Set.of("target", "dist");

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]*`");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern PAGE = Pattern.compile("\\bdocs/[\\w/-]+\\.md(?:#[\\w-]+)?");
    private static final Pattern INCLUDE = Pattern.compile("<include>([^<]+)</include>");

    /** A reference from {@code source} to a file, or to one of its headings if {@code anchor} is not empty. */
    private record Link(Path source, Path target, String anchor) {

        static Link of(Path source, Path base, String reference) {
            String[] parts = reference.split("#", 2);
            Path target = parts[0].isEmpty() ? source : base.resolve(parts[0]).normalize();
            return new Link(source, target, parts.length == 2 ? parts[1] : "");
        }
    }

    @Test
    void every_relative_link_and_anchor_resolves() throws IOException {
        List<Link> links = markdownLinks();

        assertThat(links).hasSizeGreaterThan(100);
        assertThat(deadLinks(links)).isEmpty();
    }

    @Test
    void every_page_that_main_code_names_exists() throws IOException {
        List<Link> links = new ArrayList<>();
        for (Path file : files(".java")) {
            if (ROOT.relativize(file).toString().contains("src/main/")) {
                PAGE.matcher(Files.readString(file))
                        .results()
                        .forEach(page -> links.add(Link.of(file, ROOT, page.group())));
            }
        }

        assertThat(links).isNotEmpty();
        assertThat(deadLinks(links)).isEmpty();
    }

    @Test
    void the_packaged_manual_links_only_to_packaged_files() throws IOException {
        String assembly = Files.readString(ROOT.resolve("cli/packaging/src/assembly/common.xml"));
        List<PathMatcher> includes = INCLUDE.matcher(assembly)
                .results()
                .map(include -> ROOT.getFileSystem().getPathMatcher("glob:" + include.group(1)))
                .toList();
        Predicate<Path> packaged = file -> includes.stream().anyMatch(glob -> glob.matches(ROOT.relativize(file)));

        assertThat(markdownLinks())
                .filteredOn(link -> packaged.test(link.source()))
                .isNotEmpty()
                .filteredOn(link -> !packaged.test(link.target()))
                .as("write a source file's path as code, or add the page to common.xml")
                .isEmpty();
    }

    private static List<Link> markdownLinks() throws IOException {
        List<Link> links = new ArrayList<>();
        for (Path page : files(".md")) {
            RELATIVE_LINK
                    .matcher(CODE_SPAN.matcher(prose(page)).replaceAll(""))
                    .results()
                    .forEach(link -> links.add(Link.of(page, page.resolveSibling(""), link.group(1))));
        }
        return links;
    }

    private static List<Link> deadLinks(List<Link> links) throws IOException {
        List<Link> dead = new ArrayList<>();
        for (Link link : links) {
            if (!Files.exists(link.target())
                    || (!link.anchor().isEmpty() && !anchors(link.target()).contains(link.anchor()))) {
                dead.add(link);
            }
        }
        return dead;
    }

    /** Returns the anchors that GitHub generates for the page's headings. Repeated headings are numbered. */
    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(prose(page)).results().forEach(heading -> {
            String slug = heading.group(1)
                    .strip()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            String anchor = slug;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = slug + "-" + repeat;
            }
        });
        return anchors;
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    private static List<Path> files(String extension) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                String name = String.valueOf(directory.getFileName());
                boolean skipped = !directory.equals(ROOT) && (name.startsWith(".") || BUILD_OUTPUT.contains(name));
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(extension)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
