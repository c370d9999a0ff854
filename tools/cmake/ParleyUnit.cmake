# parley_unit(TARGET NAME pattern... [EXCEPT regex])
#
# Adds the sources that match to the target. A release build compiles them together, because the
# templates of CAF, Cap'n Proto and std generate the same code for all sources of one subject. So
# their unnamed namespaces must not use one name twice. Sets UNIT_FILES to the sources.
function(parley_unit TARGET NAME)
  cmake_parse_arguments(PARSE_ARGV 2 UNIT "" EXCEPT "")
  file(GLOB FILES CONFIGURE_DEPENDS ${UNIT_UNPARSED_ARGUMENTS})
  if(UNIT_EXCEPT)
    list(FILTER FILES EXCLUDE REGEX ${UNIT_EXCEPT})
  endif()
  if(NOT FILES)
    message(FATAL_ERROR "parley_unit(${TARGET} ${NAME}): no source matches")
  endif()
  target_sources(${TARGET} PRIVATE ${FILES})
  set_source_files_properties(${FILES} TARGET_DIRECTORY ${TARGET} PROPERTIES UNITY_GROUP ${NAME})
  set_target_properties(${TARGET} PROPERTIES UNITY_BUILD_MODE GROUP)
  set(UNIT_FILES ${FILES} PARENT_SCOPE)
endfunction()

# parley_library(TARGET [pattern... [EXCEPT regex]]) makes a static library, of one unit if there
# are patterns.
function(parley_library TARGET)
  add_library(${TARGET} STATIC)
  if(ARGN)
    parley_unit(${TARGET} ${TARGET} ${ARGN})
  endif()
endfunction()
