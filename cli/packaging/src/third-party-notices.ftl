Third-party notices

skep is licensed under the Apache License 2.0. Its packages include the libraries below, unmodified, as jars in lib/ and
drivers/. Licence and NOTICE files that a library ships are inside its jar. The source code of each is on Maven Central,
under the coordinates given.

The Linux packages also include an OpenJDK runtime (GPL-2.0 with the Classpath Exception). Its version is in
runtime/release, its notices are in runtime/legal, and its source code is at https://github.com/openjdk/jdk25u.
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>

${library.groupId}:${library.artifactId}:${library.version}
<#if library.url??>
  ${library.url}
</#if>
<#list library.licenses as license>
  Licence: ${license.name!"see its URL"}<#if license.url??> (${license.url})</#if>
</#list>
</#list>
