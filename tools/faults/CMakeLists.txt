# Disks that fail or forget and links that break, preloaded into a program.
function(fault_library NAME)
  add_library(${NAME} MODULE ${NAME}.cpp)
  set_target_properties(${NAME} PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY
                                             ${CMAKE_BINARY_DIR}/lib)
  target_include_directories(${NAME} PRIVATE ${CMAKE_SOURCE_DIR})
  target_link_libraries(${NAME} PRIVATE ${CMAKE_DL_LIBS})
endfunction()

fault_library(bad_disk)
fault_library(broken_link)
fault_library(forgetful_disk)
fault_library(dies_at)
